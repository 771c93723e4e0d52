"""Checks that a teacher's scenario is fair, before it is run on any student's Raft."""

import os
import re
import shlex
import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from checks import Budget, Checker, checker_for
from command_checks import LEVEL_SECONDS, check_level
from languages import FOLDER
from locations import ROOT
from own_command import STARTERS
from private_scenarios import Scenario, ScenarioLevel, write_level
from program import RAFT, SAID_AS, CannotTell
from results import Result, Status
from sandbox import UNCONFINED

LIBRARY_SEEDS = 1000
REFERENCE_SEEDS = 20
# Unlike the library's, this Raft has pre-vote and announces a commit only with its next request.
REFERENCE = ROOT / "tests/exercises/python/raft.py"
SKIPPED = re.compile(r"(?m)^\d+ statements? could not be performed:(\n  .*)+")
PORTABILITY_ADVICE = ("Require only what every correct Raft does: select servers by role, wait "
                      "with 'run until' or 'agree', and put 'try' before optional steps.")


def python_command(program: Path) -> str:
    return shlex.join([sys.executable, "-B", str(program)])


def library_failure(checker: Checker, level: ScenarioLevel, *options: str) -> str:
    """Unlike a student's Raft, the library must be able to perform every statement."""
    execution = checker.run([os.path.abspath(RAFT), "run", level.file.name, *options],
                            checker.budget.for_simulator(), level.folder, **{SAID_AS: "./learn"})
    done = execution.done
    if done.code == 0:
        return ""
    if limit := execution.exceeded_limit("out of memory" in done.printed.text):
        return f"The simulator {limit.phrase}. Use shorter times in 'run' statements."
    if not 0 < done.code <= 3:
        raise CannotTell(f"the simulator ended with code {done.code}: {done.printed.shown()}")
    return checker.clean(done.printed.text.strip())


def objection(checker: Checker, level: ScenarioLevel) -> str:
    """Why the scenario can't be used, or ""."""
    if report := library_failure(checker, level, "--quiet"):
        return f"does not pass on the book's Raft.\n\n{report}"
    if report := library_failure(checker, level, "--seed", str(level.source.first_seed),
                                 "--seeds", str(LIBRARY_SEEDS)):
        return (f"passes with its own seed, but not with all of {LIBRARY_SEEDS:,}, and every Raft "
                f"has its own timing. {PORTABILITY_ADVICE}\n\n{report}")
    result, _ = check_level(checker, python_command(REFERENCE), level)
    if not result.passed:
        report = result.message.replace(f"{level.folder.name}/", "")
        return (f"passes on the book's Raft, but not on another correct one, "
                f"{REFERENCE.relative_to(ROOT)}. {PORTABILITY_ADVICE}\n\n{report}")
    return ""


def warning(checker: Checker, level: ScenarioLevel) -> str:
    """Why the scenario may test less than its author thinks, or ""."""
    starter, _ = check_level(checker, python_command(STARTERS / "raft.py"), level)
    if starter.passed:
        return ("also passes on the empty starter. To require progress, add a line such as "
                "'agree x=1'.")
    execution = checker.run(
        [os.path.abspath(RAFT), "own-raft", f"--command={python_command(REFERENCE)}", level.file],
        replace(checker.budget.for_simulator(), limits_address_space=False))
    if skipped := SKIPPED.search(execution.done.report):
        return ("has statements that may be skipped on a student's Raft. If that is intended, put "
                f"'try' before them.\n\n{checker.clean(skipped[0])}")
    return ""


def validate(scenario: Scenario, workspace: Path, rules: int, budget: Budget) -> Iterator[Result]:
    """A worker's task. The result's message continues a sentence that starts with the file's name.
    If the scenario passed, it is a warning or empty."""
    (workspace / "my" / FOLDER).mkdir(parents=True)
    level = write_level(scenario, workspace / "levels", rules, REFERENCE_SEEDS)
    # A limit that was lowered for the students must not stop these longer checks.
    longer = Budget(time=max(budget.time or 0, LEVEL_SECONDS))
    with checker_for(workspace, longer, UNCONFINED) as checker:  # no student's code runs here
        if message := objection(checker, level):
            yield Result(scenario.item, Status.FAILED, message)
        else:
            yield Result(scenario.item, Status.PASSED, warning(checker, level), passed=True)
