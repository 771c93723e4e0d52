"""Calling the raft program and the compiler, and what came of a try."""

import contextlib
import fcntl
import functools
import io
import json
import os
import re
import resource
import signal
import subprocess
import tempfile
import threading
import time
from dataclasses import dataclass
from pathlib import Path

from exercise import ROOT
from heard import Heard, hear
from locations import INSTALLED, MY, for_shell, localized
from look import folded
from system import limit_address_space, watch_memory

BUILD = ROOT / "build"
RAFT = Path(os.environ.get("RAFT_PROGRAM", BUILD / "bin/raft"))
SECONDS = 120                    # by the clock: even on a machine with much other work
SAID_AS = "RAFT_PROGRAM_NAME"    # how the raft program calls itself: as the reader does
END = "= the end"                # the last line of a report: the program has not ended before
NOT_TEXT = "is not UTF-8 text. Save it as UTF-8"    # follows the name of a file


@dataclass(frozen=True)
class Limits:
    """What a program may take, so that a loop that never stops does."""

    seconds: int               # of a processor
    memory: int                # bytes of addresses


LIMITS = Limits(15, 2 << 30)                   # no exercise takes as much, on a slow machine either
OURS = Limits(5, resource.RLIM_INFINITY)       # of the raft program
SLOWLY = Limits(60, resource.RLIM_INFINITY)    # with the compiler's sanitizers
TOO_SLOW = (f"The simulator was stopped after {OURS.seconds} seconds of CPU time. Use shorter "
            "times in your 'run' statements.")
SANITIZERS = {"ASAN_OPTIONS": "detect_leaks=0:abort_on_error=1:print_legend=0",
              "UBSAN_OPTIONS": "print_stacktrace=1:abort_on_error=1"}


@dataclass(frozen=True)
class Verdict:
    solved: bool
    says: str           # what the reader should see, several lines
    score: int = 0      # of a game: the milliseconds
    medal: str = ""     # of a game
    failed: str = ""    # of what is built: the title of the test


class CannotTell(Exception):
    """The exercise could not be tried at all; the message says what to do."""


def limit(limits):
    """In the program that is about to begin: what the system lets it have."""
    resource.setrlimit(resource.RLIMIT_CPU, (limits.seconds, limits.seconds + 1))
    limit_address_space(limits.memory)


def decode(content: bytes, errors: str = "replace") -> str:
    """The text, with LF line endings. Another code page comes out with the wrong letters, which
    does no harm in a comment. UTF-16 and binary files come out with NULs."""
    return io.TextIOWrapper(io.BytesIO(content), "utf-8-sig", errors).read()


def text_of(file, errors="replace"):
    """The reader's file. Text that will be written back needs the errors "surrogateescape"."""
    text = decode(file.read_bytes(), errors)
    if "\0" in text:
        raise CannotTell(f"{known(file)} {NOT_TEXT}.")
    return text


@dataclass(frozen=True)
class Done:
    """What came of a program."""

    code: int
    printed: Heard
    report: str = ""    # what it has written for the tutor
    timed_out: bool = False    # on the wall clock
    crash: str = ""     # its reason and the reader's lines, if crashes.run() found them

    @property
    def looped(self):
        """Whether it was ended because it had worked for so long."""
        return -self.code in (signal.SIGXCPU, signal.SIGKILL)


class Running:
    """The programs that run now, so that all of them can be ended."""

    def __init__(self):
        self.all, self.lock = set(), threading.Lock()

    def add(self, process):
        with self.lock:
            self.all.add(process)

    def remove(self, process):
        with self.lock:
            self.all.discard(process)

    def end(self):
        with self.lock:
            for process in self.all:
                end(process)


def end(process):
    """Ends it, and whatever it has started."""
    # macOS reports a group of zombies as a lack of permission.
    with contextlib.suppress(ProcessLookupError, PermissionError):
        os.killpg(process.pid, signal.SIGKILL)


running = Running()


def perform(command, limits=None, seconds=SECONDS, cwd=ROOT, memory=resource.RLIM_INFINITY,
            **environment):
    """Runs the command to its end, or up to its limits. What it prints is one thing; what it
    reports to the tutor, through a file of its own (exercises/tutor/report.h), is another.
    `memory` is the limit in bytes of a program that sets its own limits."""
    with tempfile.TemporaryFile() as report:
        environment = {**os.environ, SAID_AS: localized("./learn"),
                       "EXERCISE_REPORT": str(report.fileno()), **environment}
        try:
            process = subprocess.Popen([str(word) for word in command], cwd=cwd, env=environment,
                                       stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                       stderr=subprocess.STDOUT, pass_fds=[report.fileno()],
                                       start_new_session=True,
                                       preexec_fn=limits and functools.partial(limit, limits))
        except FileNotFoundError:
            raise CannotTell(f"{command[0]} was not found; run ./learn to build it")
        running.add(process)
        deadline = time.monotonic() + seconds
        too_long = threading.Timer(seconds, end, [process])
        too_long.start()
        memory = limits.memory if limits else memory
        with process, watch_memory(process.pid, memory, lambda: end(process)):
            try:
                printed = hear(process.stdout)
            except BaseException:
                end(process)
                raise
            finally:
                too_long.cancel()
                running.remove(process)
        report.seek(0)
        return Done(process.returncode, printed, report.read().decode(errors="replace"),
                    time.monotonic() >= deadline)


@contextlib.contextmanager
def turn():
    """One build at a time: the lock of this folder, which `learn` takes as well. Whatever inherits
    it holds it, too, until it ends."""
    lock = os.open(ROOT, os.O_RDONLY)
    try:
        with contextlib.suppress(OSError):    # where a file system has no locks
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                print("Waiting for another ./learn to finish building ...", flush=True)
                fcntl.flock(lock, fcntl.LOCK_EX)
        yield lock
    finally:
        os.close(lock)


def make(target):
    """Builds the target: the exit code and what the compiler said."""
    with turn() as lock, \
         subprocess.Popen(["cmake", "--build", "build", "--target", target], cwd=ROOT,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, pass_fds=[lock],
                          stdin=subprocess.DEVNULL, encoding="utf-8", errors="replace") as making:
        said = making.stdout.read()
    return making.returncode, said


def run_raft(*words, run=perform):
    """The raft program: its exit code, and what it said as a reader of the tutor understands it."""
    done = run([RAFT, "run", *words, "--quiet"], OURS, NO_COLOR="1")
    said = done.printed.text
    if done.looped:
        said += "\n" + TOO_SLOW
    return done.code, said


def as_told(said):
    """The same without the headline, which the tutor has said in its own words, and in lines that
    fit. A line of the reader's own is left as it is."""
    said = re.sub(r"^FAILED  .*\n+", "", said.replace(f"{ROOT}/", ""), flags=re.MULTILINE)
    said = re.sub(r"^  raft run ", "  ./learn run ", said, flags=re.MULTILINE)
    return "\n".join(line if re.match(r" *\d* \| ", line) else folded(localized(line), "    ")
                     for line in said.strip().splitlines())


def questions_of(sheet, program=RAFT):
    """What an answer sheet asks and what it offers (code/sim/tutor/judge.h)."""
    return json.loads(subprocess.run([program, "exercise", "--questions", sheet], check=True,
                                     capture_output=True, encoding="utf-8").stdout)


@dataclass(frozen=True)
class Run:
    """A scenario that has been run."""

    code: int           # 0: as it says; 1: it failed; 2: it could not be read
    said: str           # the program's words, which name the file by `known_as`
    events: list        # the trace without its header

    def of_kind(self, kind):
        return [event for event in self.events if event["kind"] == kind]


def known(file):
    """The file as its reader knows it: from the top folder."""
    if INSTALLED and file.is_relative_to(MY):
        return for_shell(file)
    return str(file.relative_to(ROOT)) if file.is_relative_to(ROOT) else file.name


def run_scenario(text, known_as, *options, run=perform):
    """Runs the scenario `text`, which the reader knows as the file `known_as`."""
    with tempfile.TemporaryDirectory() as folder:
        file, trace = Path(folder) / "task.raft", Path(folder) / "trace.jsonl"
        file.write_text(text, encoding="utf-8")
        code, said = run_raft(file, "--trace", trace, *options, run=run)
        lines = trace.read_text(encoding="utf-8").splitlines() if trace.exists() else []
        said = said.replace(str(file), known_as)
        return Run(code, said.strip(), [json.loads(line) for line in lines[1:]])
