"""Runs one program under resource limits. Only worker processes may call execute(), because it
kills every descendant of the caller when the program ends."""

import functools
import os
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
from processes import (die_with_parent, kill_descendants, process_group, seconds_waiting_for_cpu,
                       usage_of_descendants)
from program import Done
from results import Status
from sandbox import UNCONFINED, Sandbox, read_log
from system import CAN_LIMIT_ADDRESS_SPACE, limit_address_space, peak_resident_bytes

MB = 1 << 20
POLL_SECONDS = 0.05
USAGE_POLL_SECONDS = 0.25
SANDBOX_DEPTH = 2  # bubblewrap and the sandbox's first process come before the program
# Other variables are dropped: GTEST_FILTER would change grades, and a token could reach a report.
INHERITED = ("PATH", "LD_LIBRARY_PATH", "LIBRARY_PATH", "CPATH", "CPLUS_INCLUDE_PATH",
             "DEVELOPER_DIR", "SDKROOT")


@dataclass(frozen=True)
class Limits:
    cpu_seconds: int
    wall_seconds: int  # not counting the time that the program waits for a free core
    memory: int  # bytes of address space, or resident bytes where the system cannot limit that
    output: int  # bytes
    file_size: int  # bytes
    kept_output: int = 1 << 15  # bytes, from the start and again from the end
    limits_address_space: bool = True
    in_total: bool = False  # the CPU time and resident memory of all its processes count together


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
    stopped_by: Status | None  # set if the grader, not the kernel, killed the program
    left_processes: bool

    def exceeded_limit(self, reported_out_of_memory: bool) -> tuple[Status, str] | None:
        """The limit that ended a failed run, and a phrase that describes it."""
        limits = self.limits
        # A program that ignores SIGXCPU is killed a second later.
        out_of_time = self.done.code == -signal.SIGXCPU or (
            self.done.code == -signal.SIGKILL and self.cpu_seconds > 0.8 * limits.cpu_seconds)
        if self.stopped_by == Status.OUTPUT_LIMIT:
            return Status.OUTPUT_LIMIT, f"printed more than {limits.output // MB} MB"
        if self.stopped_by == Status.WALL_TIMEOUT:
            return Status.WALL_TIMEOUT, (
                f"was still running after {limits.wall_seconds} s on the wall clock. Look for a "
                "call that blocks or sleeps")
        if out_of_time and self.output_size > MB:
            return Status.OUTPUT_LIMIT, f"kept printing for {limits.cpu_seconds} s of CPU time"
        if out_of_time:
            return Status.TIMEOUT, f"exceeded the limit of {limits.cpu_seconds} s of CPU time"
        if self.done.code == -signal.SIGXFSZ:
            return Status.FILE_LIMIT, f"wrote a file larger than {limits.file_size // MB} MB"
        if (self.stopped_by == Status.MEMORY_LIMIT or reported_out_of_memory
                or self.peak_memory > 0.8 * limits.memory):
            return Status.MEMORY_LIMIT, f"exceeded the memory limit of {limits.memory // MB} MB"
        return None


def kernel_cpu_seconds(limits: Limits) -> int:
    """A total is checked by supervise(), which must notice first to name the limit."""
    return limits.cpu_seconds + (10 if limits.in_total else 0)


def ulimit_commands(limits: Limits) -> list[str]:
    """The limits of prepare_child(), for the sandbox's shell. Without a preexec_fn, Python need not
    copy this process, which saves much of what the sandbox costs."""
    seconds = kernel_cpu_seconds(limits)
    memory = [f"ulimit -v {limits.memory // 1024}"] if limits.limits_address_space else []
    return [f"ulimit -t {seconds + 1}", f"ulimit -S -t {seconds}", *memory,
            f"ulimit -f {limits.file_size // 512}", "ulimit -c 0"]


def prepare_child(limits: Limits) -> None:
    die_with_parent()
    seconds = kernel_cpu_seconds(limits)
    resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds + 1))
    if limits.limits_address_space:
        limit_address_space(limits.memory)
    resource.setrlimit(resource.RLIMIT_FSIZE, (limits.file_size, limits.file_size))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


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

    def __init__(self, pid: int, program_depth: int) -> None:
        self.pid = pid
        self.program_depth = program_depth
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


def supervise(child: Child, pipe: int, output: Output, limits: Limits) -> Status | None:
    """Collects output until the program exits or exceeds a limit that the kernel cannot check."""
    deadline = time.monotonic() + limits.wall_seconds
    next_usage_poll = 0.0
    polls_usage = limits.in_total or (limits.limits_address_space and not CAN_LIMIT_ADDRESS_SPACE)
    while child.is_running():
        read_available(pipe, output, POLL_SECONDS)
        if output.size > limits.output:
            return Status.OUTPUT_LIMIT
        if polls_usage and time.monotonic() > next_usage_poll:
            next_usage_poll = time.monotonic() + USAGE_POLL_SECONDS
            cpu_seconds, memory = usage_of_descendants()
            if limits.in_total and cpu_seconds > limits.cpu_seconds:
                return Status.TIMEOUT
            if memory > limits.memory:
                return Status.MEMORY_LIMIT
        overtime = time.monotonic() - deadline
        if overtime > 0 and overtime > seconds_waiting_for_cpu(child.pid, child.program_depth):
            return Status.WALL_TIMEOUT
    return None


def execute(command: Sequence[str | Path], limits: Limits, scratch: Path, *,
            cwd: Path | None = None, variables: Mapping[str, str] | None = None,
            sandbox: Sandbox = UNCONFINED) -> Execution:
    """Runs the command with its temporary files in `scratch`. Raises OSError or SandboxError if it
    cannot start."""
    output = Output(limits.kept_output)
    cwd, confined = cwd or scratch, bool(sandbox.bwrap)
    with (tempfile.TemporaryFile(dir=scratch) as report,
          tempfile.TemporaryFile(dir=scratch) as log, process_group() as group):
        environment = {name: os.environ[name] for name in INHERITED if name in os.environ}
        environment.update(variables or {}, TMPDIR=str(scratch), HOME=str(scratch),
                           EXERCISE_REPORT=str(report.fileno()))
        process = subprocess.Popen(
            sandbox.command(command, cwd, ulimit_commands(limits)) if confined else command,
            cwd=cwd, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=log if confined else subprocess.STDOUT, pass_fds=[report.fileno()],
            process_group=group,
            preexec_fn=None if confined else functools.partial(prepare_child, limits))
        assert process.stdout
        with process.stdout as pipe:
            child = Child(process.pid, SANDBOX_DEPTH if confined else 0)
            stopped_by = supervise(child, pipe.fileno(), output, limits)
            # A sandbox that is killed takes the usage of its processes with it.
            lost_seconds = usage_of_descendants()[0] if confined and stopped_by else 0
            wait_status, usage = child.stop()
            code = process.returncode = os.waitstatus_to_exitcode(wait_status)
            left_processes = kill_descendants()
            while read_available(pipe.fileno(), output, 0):
                pass
        if confined:
            log.seek(0)
            code, left_processes = read_log(log.read(MB).decode(errors="replace"), code)
        report.seek(0)
        done = Done(code, output.for_tutor(), report.read().decode(errors="replace"))
    return Execution(done, limits, usage.ru_utime + usage.ru_stime + lost_seconds,
                     peak_resident_bytes(usage), output.size, stopped_by, left_processes)
