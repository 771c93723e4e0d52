"""Runs the simulator as the judge of a Raft that is a separate program. The judge stays outside the
sandbox, so the program cannot reach its report, its levels or its process. Each copy of the program
that it starts gets a new sandbox."""

import json
import os
import tempfile
from dataclasses import replace
from pathlib import Path

import battery
from battery import Level
from checks import Checker
from execution import Execution, execute
from installations import toolchain_variables
from languages import FOLDER
from limits import MB, Limits
from private_scenarios import level_variables
from program import RAFT
from sandbox import check_launches

MAX_OPTION = 1_000_000  # of the simulator's limits
LAUNCHER = "launch-in-sandbox"
LAUNCH = f". ./{LAUNCHER}"


def execute_judge(checker: Checker, command: str, level: Level, limits: Limits,
                  directory: Path) -> Execution:
    """The Monitor limits the memory, because the simulator checks it only during a step."""
    seconds = checker.budget.time
    execution = execute(
        [os.path.abspath(RAFT), "own-raft", f"--command={command}", "--level", str(level.number),
         "--memory", str(MAX_OPTION),
         *(("--timeout", str(min(seconds, MAX_OPTION))) if seconds else ())],
        limits, checker.scratch, cwd=directory,
        variables=toolchain_variables() | level_variables(level),
        writable=[*checker.writable.values()], is_judge=True)
    checker.cpu_seconds += execution.cpu_seconds
    # The processes that were killed afterward may be the simulator's own.
    return replace(execution, left_processes=False)


def run_judge(checker: Checker, command: str, level: Level, limits: Limits) -> Execution:
    """Raises SandboxError if the program could not be started through no fault of its own."""
    folder = checker.workspace / "my" / FOLDER
    if not checker.sandbox.bwrap:
        return execute_judge(checker, command, level, limits, folder)
    with tempfile.TemporaryDirectory(dir=checker.workspace) as name:
        directory = Path(name)
        log = directory / "log"
        log.touch()
        launcher = checker.sandbox.launcher(["/bin/sh", "-c", command], folder, limits, log)
        (directory / LAUNCHER).write_bytes(os.fsencode(
            f"unset EXERCISE_REPORT OWN_RAFT_LEVELS\n{launcher}\n"))
        execution = execute_judge(checker, LAUNCH, level, limits, directory)
        with log.open("rb") as file:
            sandbox_log = file.read(MB).decode(errors="replace")
    if battery.last_line(execution.done).get("ended"):
        check_launches(sandbox_log)
    # A report may quote the command, and should quote the teacher's.
    report = execution.done.report.replace(LAUNCH, json.dumps(command)[1:-1])
    return replace(execution, done=replace(execution.done, report=report), sandbox_log=sandbox_log)
