"""Builds a submission with a shell command, and provides what compilers expect to find."""

import shutil
from collections.abc import Iterator
from pathlib import Path

from checks import DISK_FULL, Budget, Checker, Failure, checker_for
from execution import Execution
from installations import toolchain_variables
from languages import FOLDER
from limits import MB
from own_build import build_directory, compile_error
from own_command import LANGUAGES, STARTERS
from program import CannotTell
from results import Item, Result, Status
from sandbox import Sandbox
from toolchain import BuildError

GO_CACHE = ".cache/go-build"  # in a home directory
GO_CACHE_COPY = "go-build"  # in the folder that a run shares
GO_STARTER = Item("the Go starter", "", 0)


def exceeded_limit(execution: Execution) -> str:
    """The limit that stopped the build, as a sentence with a remedy, or ""."""
    limits = execution.limits
    if execution.stopped_by == Status.WALL_TIMEOUT:
        return (f"The build timed out after {limits.wall_seconds} s on the wall clock. To allow "
                "more time, raise --build-time-limit, or --wall-time-limit if you gave it.")
    if execution.stopped_by == Status.TIMEOUT:
        return (f"The build timed out after {limits.cpu_seconds} s of CPU time. To allow more "
                "time, raise --build-time-limit.")
    if execution.stopped_by == Status.MEMORY_LIMIT:
        return (f"The build used more than {limits.memory // MB} MB of memory. To allow more, "
                "raise --compile-memory-limit.")
    limit = execution.violation or execution.denied_request()
    if limit and limit.status in (Status.FILE_LIMIT, Status.PROCESS_LIMIT):
        return f"The build {limit.phrase}. See the limits in ./learn grade --help."
    return ""


def build(checker: Checker, command: str) -> None:
    """Raises Failure if the submission is at fault, and BuildError if the machine is."""
    try:
        with build_directory(command, checker.workspace / "my" / FOLDER) as directory:
            run_build(checker, command, directory)
    except CannotTell as problem:
        raise Failure(Status.COMPILE_ERROR, str(problem))


def run_build(checker: Checker, command: str, directory: Path) -> None:
    execution = checker.run(["/bin/sh", "-c", command], checker.budget.for_build(), directory,
                            **toolchain_variables())
    if execution.done.code == 0:
        return
    if limit := exceeded_limit(execution):
        raise Failure(Status.COMPILE_LIMIT, limit)
    if full := DISK_FULL.search(execution.done.printed.text):
        raise BuildError(f"the build reported: {full[1]}")
    raise Failure(Status.COMPILE_ERROR, compile_error(execution.done))


def warm_go_cache(shared: Path, sandbox: Sandbox) -> Iterator[Result]:
    """Builds the starter, and keeps Go's cache in `shared`. Since version 1.20, Go would otherwise
    compile its standard library for every submission. This is a worker's task."""
    go = LANGUAGES["go"]
    (shared / "my" / FOLDER).mkdir(parents=True)
    shutil.copy(STARTERS / go.file, shared / "my" / FOLDER)
    with checker_for(shared, Budget(), sandbox) as checker:
        checker.allow_writes(shared / "my" / FOLDER)
        build(checker, go.command.build)
        (checker.scratch / GO_CACHE).rename(shared / GO_CACHE_COPY)
        yield checker.result(GO_STARTER, Status.PASSED)


def copy_go_cache(shared: Path, home: Path) -> None:
    if (shared / GO_CACHE_COPY).is_dir():
        shutil.copytree(shared / GO_CACHE_COPY, home / GO_CACHE)
