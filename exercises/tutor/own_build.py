"""Builds a reader's own Raft with their --build command, before the levels run."""

import contextlib
import re
import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

import java_build
from battery import TICK, wait_for
from heard import Heard, cut
from locations import MY
from look import working, wrapped
from own_command import SOURCE_SUFFIXES, Command, language_of, walk
from program import CannotTell, Done, perform, running
from source_files import check_text

MAX_MESSAGE_LINES = 30


def compiler_message(printed: Heard) -> str:
    """The first errors, without Go's package heading or Cargo's progress and warnings."""
    lines = [line for line in printed.text.rstrip().splitlines()
             if line != "# command-line-arguments"]
    first = next((n for n, line in enumerate(lines) if re.match(r"error(\[E\d+\])?: ", line)), 0)
    shown = [cut(line) for line in lines[first:first + MAX_MESSAGE_LINES]]
    omitted = len(lines) - first - len(shown) + printed.left_out
    return "\n".join(shown + ([f"... {omitted} more lines ..."] if omitted else []))


def compile_error(done: Done) -> str:
    if message := compiler_message(done.printed):
        return f"Compile error:\n\n{message}"
    ended = f"exited with code {done.code}" if done.code > 0 else f"got signal {-done.code}"
    return f"Compile error: the build {ended}, and printed nothing."


def missing_tool(command: Command) -> str:
    """What to install, if the command needs a starter's compiler or interpreter and lacks it."""
    language = language_of(command)
    if command.build == java_build.BUILD:  # a reader's own commands may suit an older JDK
        return str(wrapped(java_build.jdk_problem()))
    if (language and (command.build or command.text).split()[0] == language.tool
            and not shutil.which(language.tool)):
        return str(wrapped(language.not_installed()))
    return ""


def build_directory(build_command: str, folder: Path) -> contextlib.AbstractContextManager[Path]:
    """Where to build the program in `folder`. After a failed build, leave it with an exception."""
    if build_command == java_build.BUILD:
        return java_build.staged(folder, walk(folder))
    return contextlib.nullcontext(folder)


def build(command: Command, meanwhile: Callable[[], None] = lambda: None) -> None:
    """Raises CannotTell on a failure. An exception from `meanwhile` cancels the build."""
    command.check_directory()
    if missing := missing_tool(command):
        raise CannotTell(missing)
    suffixes = SOURCE_SUFFIXES & {file.suffix for file in command.files()} or SOURCE_SUFFIXES
    check_text(file for file in command.watched_files()
               if file.suffix in suffixes and file.is_relative_to(MY))
    if not command.build:
        return
    with (command.readable_directory() as sources,
          build_directory(command.build, sources) as directory):
        run_build(command, directory, meanwhile)


def run_build(command: Command, directory: Path, meanwhile: Callable[[], None]) -> None:
    with working("building ..."), ThreadPoolExecutor(1) as pool:
        future = pool.submit(perform, ["/bin/sh", "-c", command.build],
                             seconds=command.build_seconds, cwd=directory)
        try:
            done = wait_for(future, meanwhile)
        finally:
            while not future.done():  # it may not have started its process yet
                running.end()
                wait([future], timeout=TICK)
    if done.timed_out:
        raise CannotTell(wrapped(
            f"The build timed out after {command.build_seconds} s. To allow more time, add "
            f"`--build-time-limit {2 * command.build_seconds}`."))
    if done.code != 0:
        raise CannotTell(compile_error(done))
