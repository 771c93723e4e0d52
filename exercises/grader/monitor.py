"""Enforces the limits that apply to all of a program's processes together, by sampling them."""

import time
from collections import defaultdict
from collections.abc import Iterable, Sequence
from itertools import chain, islice
from pathlib import Path

from disk_usage import MAX_DEPTH, UnmeasurableError, file_sizes
from limits import (Limits, Violation, too_many_processes, too_much_cpu_time, too_much_disk,
                    too_much_memory)
from processes import SAMPLE_SECONDS, descendants, private_file_sizes
from results import Status
from sandbox import TMPFS
from stopwatch import Stopwatch
from system import Process

PAUSE_FACTOR = 4  # sampling takes at most a fifth of a core


def disk_violation(limits: Limits, folders: Iterable[Path],
                   other_sizes: Iterable[int] = ()) -> Violation | None:
    try:
        sizes = list(islice(chain(file_sizes(folders), other_sizes), limits.files + 1))
    except UnmeasurableError:
        return Violation(Status.FILE_LIMIT, "created a folder that is unreadable, or exceeds the "
                                            f"limit of {MAX_DEPTH} nested folders")
    if len(sizes) > limits.files:
        return Violation(Status.FILE_LIMIT, f"exceeded the limit of {limits.files} files")
    return too_much_disk(limits) if sum(sizes) >= limits.disk else None


class Monitor:
    """Watches the descendants of this process. If `judge` is the ID of one, then each program that
    it starts has its own limits on memory and processes."""

    def __init__(self, limits: Limits, folders: Sequence[Path], judge: int | None) -> None:
        self.limits = limits
        self.folders = folders
        self.judge = judge
        self.stopwatch = Stopwatch()
        # The highest of each program so far, because one that is killed takes its CPU time with it.
        self.cpu_seconds: dict[int, float] = {}
        self.sampled = time.monotonic()
        self.interval = SAMPLE_SECONDS

    def check(self) -> Violation | None:
        """Takes a sample if one is due."""
        if time.monotonic() - self.sampled < self.interval:
            return None
        started = time.process_time()
        violation = self.sample()
        self.interval = max(SAMPLE_SECONDS, PAUSE_FACTOR * (time.process_time() - started))
        return violation

    def sample(self) -> Violation | None:
        programs: dict[int, int] = {}  # by process ID; the judge, or all if there is none, is 0
        threads: dict[int, int] = defaultdict(int)
        memory: dict[int, int] = defaultdict(int)
        cpu_seconds: dict[int, float] = defaultdict(float)
        processes = []
        for process in descendants():  # checked one by one, because a fork bomb has no end
            program = process.pid if process.parent == self.judge else programs.get(
                process.parent, 0)
            programs[process.pid] = program
            threads[program] += process.threads
            memory[program] += process.resident_bytes
            cpu_seconds[program] += process.cpu_seconds + (
                0 if process.pid == self.judge else process.reaped_cpu_seconds)
            if threads[program] > self.limits.processes:
                return too_many_processes(self.limits)
            if memory[program] > self.limits.memory:
                return too_much_memory(self.limits)
            processes.append(process)
        for program, seconds in cpu_seconds.items():
            self.cpu_seconds[program] = max(seconds, self.cpu_seconds.get(program, 0))
        return self.time_violation(processes) or disk_violation(
            self.limits, self.folders, private_file_sizes(processes, TMPFS, self.limits.disk))

    def time_violation(self, processes: Sequence[Process]) -> Violation | None:
        now, cpu_seconds = time.monotonic(), sum(self.cpu_seconds.values())
        # A sample that is late says little about the time before it.
        self.stopwatch.add(min(now - self.sampled, 2 * self.interval), cpu_seconds,
                           any(process.is_busy for process in processes))
        self.sampled = now
        if self.limits.in_total and cpu_seconds > self.limits.cpu_seconds:
            return too_much_cpu_time(self.limits)
        if self.stopwatch.seconds > self.limits.wall_seconds:
            return Violation(Status.WALL_TIMEOUT, (
                f"was still running after {self.limits.wall_seconds} s on the wall clock. Look for "
                "a call that blocks or sleeps"))
        return None
