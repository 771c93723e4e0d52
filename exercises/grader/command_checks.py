"""Checks an own-Raft in any language, by building it and running it through the simulator."""

import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path, PurePosixPath

import battery
from battery import Level
from checks import Budget, Checker, Failure, abnormal_end, checker_for, diagnosed
from command_builds import build, copy_go_cache
from judge import run_judge
from languages import FOLDER
from own_command import SOURCE_SUFFIXES, Command
from private_scenarios import item_of
from program import CannotTell
from results import Result, Status
from sandbox import Sandbox

LEVEL_SECONDS = 120  # of each process; an interpreter is far slower than the compiled C++
RELATIVE_FILE = re.compile(r"(\./)?(\w[\w.-]*/)*\w[\w.-]*\.[A-Za-z]+")
OUTPUT_OPTION = re.compile(r">|-o|--?out[\w-]*")


def main_file(command: Command) -> PurePosixPath:
    """The first submitted file that the command reads, in my/, or its folder if it names none."""
    words = shlex.split(command.build or command.text)
    files = [word for before, word in zip(["", *words], words)
             if RELATIVE_FILE.fullmatch(word) and not OUTPUT_OPTION.fullmatch(before)
             and (not command.build or PurePosixPath(word).suffix in SOURCE_SUFFIXES)]
    return FOLDER / files[0] if files and "cd" not in words else FOLDER


def check_level(checker: Checker, command: str, level: Level) -> tuple[Result, bool]:
    """Also returns whether the program failed before the level began."""
    item, budget = item_of(level), checker.budget
    seconds = budget.fuzzer_time if level.drawn else budget.time or LEVEL_SECONDS
    # The JVM and Node.js reserve gigabytes of addresses, so only resident memory is limited.
    limits = replace(budget.limits(seconds), limits_address_space=False)
    with checker.access_to(level, has_judge=False):
        execution = run_judge(checker, command, level, limits)
    done = execution.done
    last = battery.last_line(done)
    if "passed" not in last or execution.exhausted_resources:
        if done.code >= 0:
            raise CannotTell(f"the simulator ended with code {done.code}: {done.printed.shown()}")
        return checker.result(item, *abnormal_end(execution), execution), False
    if last.get("ended") and (limit := execution.denied_request()):
        message = f"Your program {limit.phrase}.\n\n{last['report']}"
        return checker.result(item, limit.status, message, execution), False
    outcome = battery.outcome_of(level, last, done.printed)
    status = (Status.PASSED if outcome.passed else Status.MISSING if outcome.ahead else
              Status.UNDECIDED if outcome.undecided else Status.TIMEOUT if last.get("looped") else
              Status.CRASHED if last.get("ended") else Status.FAILED)
    never_began = bool(last.get("ended")) and outcome.run == "startup"
    result = checker.result(item, status, outcome.report, execution)
    return diagnosed(result, last), never_began


def check_command(workspace: Path, budget: Budget, sandbox: Sandbox, levels: Sequence[Level],
                  command: Command, shared: Path | None) -> Iterator[Result]:
    """`shared` has the Go cache, if this submission needs it."""
    for file in (workspace / "my" / FOLDER).rglob("*"):
        file.chmod(0o755)  # uploads lose their permissions, and ./raft.py needs them
    with checker_for(workspace, budget, sandbox) as checker:
        checker.allow_writes(workspace / "my" / FOLDER)
        if shared:
            copy_go_cache(shared, checker.scratch)
        try:
            if command.build:
                build(checker, command.build)
        except Failure as failure:
            yield from (checker.result(item_of(level), failure.status, str(failure))
                        for level in levels)
            return
        for position, level in enumerate(levels):
            result, never_began = check_level(checker, command.text, level)
            yield result
            if never_began and position == 0:  # every level would wait for the same first reply
                yield from (replace(result, item=item_of(later), cpu_seconds=0.0)
                            for later in levels[1:])
                return
