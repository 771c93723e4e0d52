"""Builds what a check needs when the student first reaches it. code/tools/learn/programs.sh decides
what that is, and shows the progress. Without ./learn, as in an installed tutor, `raft` checks
all."""

import functools
import os
import subprocess
from pathlib import Path

from look import show_progress
from program import BUILD, RAFT, CannotTell, make

NEEDS_FULL_PROGRAM = 75  # the exit code of code/tools/cli/small_programs/needs_full_program.h
LEARN = "" if "RAFT_PROGRAM" in os.environ else os.environ.get("RAFT_LEARN", "")


@functools.cache
def build_for(*arguments: str) -> str:
    show_progress("")
    with subprocess.Popen([LEARN, "--build-for", *arguments], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, encoding="utf-8") as learn:
        output, _ = learn.communicate()
    if learn.returncode != 0:
        raise CannotTell("the book's own code could not be built, so your work was not checked. "
                         "'./learn doctor' lists missing tools.")
    show_progress("checking ...")
    return output.strip()


def checker_for(kind: str) -> Path:
    """The program that checks this kind of exercise. Raises CannotTell if its build fails."""
    return Path(BUILD / "bin" / build_for(kind) if LEARN else RAFT)


def full_program() -> Path:
    return checker_for("any")


def build_checker(name: str) -> None:
    """Builds an exercise's own checker. Raises CannotTell if that fails."""
    if LEARN:
        build_for(name)
        return
    code, output = make(name)
    if code != 0:
        raise CannotTell(f"{name} could not be built, so your work was not checked:\n{output}")


def build_shared_code(target: str) -> None:
    """Builds the CMake target with which a student's C++ will be linked."""
    if LEARN:
        build_for("cpp", target)
