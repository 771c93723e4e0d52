"""Runs one program under resource limits. Only worker processes may call execute(), because it
kills every descendant of the caller when the program ends."""

import functools
import os
import re
import resource
import select
import signal
import subprocess
import tempfile
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from heard import Heard
from limits import (MB, Limits, Violation, prepare_child, too_many_processes, too_much_cpu_time,
                    too_much_disk, too_much_memory)
from monitor import Monitor, disk_violation
from processes import kill_descendants, process_group
from program import Done
from results import Status
from sandbox import FULL, UNCONFINED, Sandbox, read_log
from system import peak_resident_bytes

POLL_SECONDS = 0.05
# What shells and runtimes print when the kernel enforces a limit.
FILE_TOO_LARGE = re.compile(r"(?i)file too large|file size limit exceeded|SIGXFSZ")
CANNOT_FORK = re.compile(
    r"(?is)cannot fork|can't start new thread|create (native|new OS) thread|"
    r"(fork|spawn|thread|system_error).{0,200}(temporarily unavailable|EAGAIN)")
# Other variables are dropped: GTEST_FILTER would change grades, and a token could reach a report.
INHERITED = ("PATH", "LD_LIBRARY_PATH", "LIBRARY_PATH", "CPATH", "CPLUS_INCLUDE_PATH",
             "DEVELOPER_DIR", "SDKROOT")


class Output:
    """The start and end of a stream, in bounded memory."""

    def __init__(self, kept: int) -> None:
        self.kept = kept
        self.head = bytearray()
        self.tail = bytearray()
        self.size = 0
        self.omitted_lines = 0

    def add(self, chunk: bytes) -> None:
        self.size += len(chunk)
        room = self.kept - len(self.head)
        self.head += chunk[:room]
        self.tail += chunk[room:]
        self.omitted_lines += self.tail[:-self.kept].count(b"\n")
        del self.tail[:-self.kept]

    def for_tutor(self) -> Heard:
        return Heard(self.head.decode(errors="replace"), self.omitted_lines,
                     self.tail.decode(errors="replace"))


@dataclass(frozen=True)
class Execution:
    done: Done  # the exit code, output and report, as the tutor's functions take them
    limits: Limits
    cpu_seconds: float
    peak_memory: int  # resident bytes
    output_size: int
    violation: Violation | None = None  # set if the grader, not the kernel, killed the program
    left_processes: bool = False
    sandbox_log: str = ""

    @property
    def stopped_by(self) -> Status | None:
        return self.violation.status if self.violation else None

    @property
    def exhausted_resources(self) -> bool:
        """Then a verdict does not count, because the program may have been about to be stopped."""
        return self.stopped_by in (Status.MEMORY_LIMIT, Status.FILE_LIMIT, Status.PROCESS_LIMIT)

    def denied_request(self) -> Violation | None:
        """The limit at which the kernel denied a failed program a write or a process."""
        text = self.done.printed.text + self.done.report
        if FULL in self.sandbox_log:
            return too_much_disk(self.limits)
        if self.done.code == -signal.SIGXFSZ or FILE_TOO_LARGE.search(text):
            return Violation(Status.FILE_LIMIT,
                             f"wrote a file larger than {self.limits.file_size // MB} MB")
        if self.sandbox_log and CANNOT_FORK.search(text):
            return too_many_processes(self.limits)
        return None

    def exceeded_limit(self, reported_out_of_memory: bool) -> Violation | None:
        """The limit that ended a failed run."""
        limits = self.limits
        if self.violation:
            return self.violation
        # A program that ignores SIGXCPU is killed a second later.
        out_of_time = self.done.code == -signal.SIGXCPU or (
            self.done.code == -signal.SIGKILL and self.cpu_seconds > 0.8 * limits.cpu_seconds)
        if out_of_time and self.output_size > MB:
            return Violation(Status.OUTPUT_LIMIT,
                             f"kept printing for {limits.cpu_seconds} s of CPU time")
        if out_of_time:
            return too_much_cpu_time(limits)
        if reported_out_of_memory or self.peak_memory > 0.8 * limits.memory:
            return too_much_memory(limits)
        return self.denied_request()


def read_available(pipe: int, output: Output, timeout: float) -> bool:
    """Waits up to `timeout` seconds for one chunk; returns whether there was one."""
    if not select.select([pipe], [], [], timeout)[0]:
        return False
    chunk = os.read(pipe, 1 << 16)
    output.add(chunk)
    if not chunk:
        time.sleep(timeout / 10)  # a closed pipe is always readable
    return bool(chunk)


class Child:
    """A child process. Unlike Popen.wait(), reaping it keeps its resource usage."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self.ended: tuple[int, resource.struct_rusage] | None = None  # with its wait status

    def is_running(self) -> bool:
        pid, wait_status, usage = os.wait4(self.pid, os.WNOHANG)
        if pid:
            self.ended = wait_status, usage
        return not pid

    def stop(self) -> tuple[int, resource.struct_rusage]:
        """Kills it unless it has ended. Returns its wait status and resource usage."""
        if not self.ended:
            os.kill(self.pid, signal.SIGKILL)
            self.ended = os.wait4(self.pid, 0)[1:]
        return self.ended


def supervise(child: Child, pipe: int, output: Output, monitor: Monitor) -> Violation | None:
    """Collects output until the program exits or exceeds a limit that the kernel cannot check."""
    limits = monitor.limits
    while child.is_running():
        read_available(pipe, output, POLL_SECONDS)
        if output.size > limits.output:
            return Violation(Status.OUTPUT_LIMIT, f"printed more than {limits.output // MB} MB")
        if violation := monitor.check():
            return violation
    return None


def execute(command: Sequence[str | Path], limits: Limits, scratch: Path, *,
            cwd: Path | None = None, variables: Mapping[str, str] | None = None,
            sandbox: Sandbox = UNCONFINED, writable: Sequence[Path] = (),
            is_judge: bool = False) -> Execution:
    """Runs the command with its temporary files in `scratch`. The files in `writable`, or else in
    `scratch`, count toward the limits. A judge starts the student's programs, which have limits of
    their own. Raises OSError or SandboxError if the command cannot start."""
    output = Output(limits.kept_output)
    cwd, confined, writable = cwd or scratch, bool(sandbox.bwrap), writable or [scratch]
    if violation := disk_violation(limits, writable):  # or each run could add to the excess
        return Execution(Done(-signal.SIGKILL, output.for_tutor()), limits, 0, 0, 0, violation)
    with (tempfile.TemporaryFile(dir=scratch) as report,
          tempfile.TemporaryFile(dir=scratch) as log, process_group() as group):
        environment = {name: os.environ[name] for name in INHERITED if name in os.environ}
        environment.update(variables or {}, TMPDIR=str(scratch), HOME=str(scratch),
                           EXERCISE_REPORT=str(report.fileno()))
        # An empty entry in LD_LIBRARY_PATH must not make bubblewrap load a student's file.
        process = subprocess.Popen(
            sandbox.command(command, cwd, limits) if confined else command,
            cwd="/" if confined else cwd, env=environment, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=log if confined else subprocess.STDOUT,
            pass_fds=[report.fileno()], process_group=group,
            preexec_fn=None if confined else functools.partial(prepare_child, limits))
        assert process.stdout
        with process.stdout as pipe:
            child = Child(process.pid)
            monitor = Monitor(limits, writable, process.pid if is_judge else None)
            violation = supervise(child, pipe.fileno(), output, monitor)
            wait_status, usage = child.stop()
            code = process.returncode = os.waitstatus_to_exitcode(wait_status)
            left_processes = kill_descendants()
            while read_available(pipe.fileno(), output, 0):
                pass
        log.seek(0)
        sandbox_log = log.read(MB).decode(errors="replace")
        if confined:
            code, left_processes = read_log(sandbox_log, code)
        # The result must not depend on whether a sample came before the program's end.
        violation = violation or disk_violation(limits, writable)
        report.seek(0)
        done = Done(-signal.SIGKILL if violation else code, output.for_tutor(),
                    report.read().decode(errors="replace"))
    # A sandbox that is killed takes the usage of its processes with it.
    cpu_seconds = max(usage.ru_utime + usage.ru_stime, monitor.stopwatch.cpu_seconds)
    return Execution(done, limits, cpu_seconds, peak_resident_bytes(usage), output.size, violation,
                     left_processes, sandbox_log)
