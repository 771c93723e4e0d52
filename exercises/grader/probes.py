"""Tries each toolchain in its sandbox first, so that a file that is missing there is reported as
the grader's failure, and costs no student any points."""

import shlex
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from checks import Budget, checker_for
from installations import TOOLS, installed_programs, toolchain_variables
from own_command import Command, Language
from results import Item, Result, Status
from sandbox import Sandbox
from submissions import create_workspace
from toolchain import Recipe
from workers import error_of

PROBE = Item("the toolchain", "", 0)
REMEDY = ("Install it under /usr/local, or in a folder of its own with bin/ and lib/, or see "
          "--no-sandbox in ./learn grade --help.")


def run_probe(workspace: Path, sandbox: Sandbox, name: str, script: str) -> Iterator[Result]:
    with checker_for(workspace, Budget(), sandbox) as checker:
        done = checker.run(["/bin/sh", "-c", script], checker.budget.for_build(), None,
                           **toolchain_variables()).done
        message = f"{name} does not work in the sandbox. {REMEDY}\n{done.printed.text}"
        yield checker.result(PROBE, Status.PASSED, message if done.code else "")


def problem_with(workspace: Path, sandbox: Sandbox, name: str, script: str) -> str:
    if not sandbox.bwrap:
        return ""
    if not workspace.exists():
        create_workspace(workspace)
    return error_of(PROBE, partial(run_probe, workspace, sandbox, name, script))


def language_problem(workspace: Path, sandbox: Sandbox, language: Language) -> str:
    option = "version" if language.tool == "go" else "--version"
    return problem_with(workspace, sandbox, language.tool, f"{language.tool} {option}")


def command_problem(workspace: Path, sandbox: Sandbox, command: Command) -> str:
    """A tool that cannot be started exits with 126 or 127. Other codes may only mean that it has
    no --version. A teacher's own script is not tried, because it may need a student's files."""
    for program in (name for name in installed_programs(command) if Path(name).name in TOOLS):
        script = f"{shlex.quote(program)} --version; case $? in 126 | 127) exit 1 ;; esac"
        if problem := problem_with(workspace, sandbox, program, script):
            return problem
    return ""


def compiler_problem(workspace: Path, sandbox: Sandbox, recipe: Recipe) -> str:
    link = shlex.join(recipe.link_options)
    script = f"printf '#include <cstdio>\\nint main() {{}}\\n' >a.cpp && {link} a.cpp && ./a.out"
    return problem_with(workspace, sandbox, recipe.compile[0], script)
