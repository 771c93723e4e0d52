"""What the tutor and the grader do differently on Linux and on macOS."""

import contextlib
import os
import resource
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from dataclasses import dataclass

LINUX = sys.platform == "linux"
# macOS rejects any limit below what its shared libraries map, which is hundreds of gigabytes.
CAN_LIMIT_ADDRESS_SPACE = LINUX
MEMORY_POLL_SECONDS = 0.25
PS = "/bin/ps"
BUSY_STATES = "RDU"  # runnable, and the uninterruptible wait of Linux and of macOS


@dataclass(frozen=True)
class Process:
    pid: int
    parent: int
    group: int
    cpu_seconds: float
    resident_bytes: int
    is_busy: bool  # a thread is running, or is waiting for a core or for the disk
    threads: int = 1
    reaped_cpu_seconds: float = 0.0  # of its children that have ended


def parse_cpu_time(text: str) -> float:
    """Seconds. ps writes 61:02.50 on macOS, and 01:01:02 or 1-01:01:02 on Linux."""
    days, _, clock = text.rpartition("-")
    seconds = 0.0
    for part in clock.split(":"):
        seconds = seconds * 60 + float(part)
    return int(days or 0) * 86400 + seconds


def running_processes() -> list[Process]:
    """All processes except zombies. It needs no /proc."""
    columns = [f"-o{name}=" for name in ("pid", "ppid", "pgid", "time", "rss", "state")]
    with subprocess.Popen([PS, "-A", *columns], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, encoding="ascii", env={"LC_ALL": "C"}) as ps:
        rows = [line.split() for line in ps.communicate()[0].splitlines()]
    return [Process(int(pid), int(parent), int(group), parse_cpu_time(time), int(kib) * 1024,
                    state[0] in BUSY_STATES)
            for pid, parent, group, time, kib, state in rows
            if int(pid) != ps.pid and not state.startswith("Z")]


def usable_cores() -> int:
    return len(os.sched_getaffinity(0)) if LINUX else os.cpu_count() or 1


def peak_resident_bytes(usage: resource.struct_rusage) -> int:
    return usage.ru_maxrss * (1024 if LINUX else 1)


def limit_address_space(size: int) -> None:
    """Limits this process to `size` bytes, if the system can."""
    if CAN_LIMIT_ADDRESS_SPACE and size != resource.RLIM_INFINITY:
        resource.setrlimit(resource.RLIMIT_AS, (size, size))


@contextlib.contextmanager
def watch_memory(group: int, size: int, kill: Callable[[], None]) -> Iterator[None]:
    """Where limit_address_space() does nothing, calls `kill` from another thread if the process
    group has more than `size` resident bytes."""
    finished = threading.Event()

    def watch() -> None:
        while not finished.wait(MEMORY_POLL_SECONDS):
            used = sum(one.resident_bytes for one in running_processes() if one.group == group)
            if used > size and not finished.is_set():
                kill()

    if not CAN_LIMIT_ADDRESS_SPACE and size != resource.RLIM_INFINITY:
        threading.Thread(target=watch, daemon=True).start()
    try:
        yield
    finally:
        finished.set()


def backtrace_command(command: str) -> str:
    """A shell command that runs `command` in the system's debugger, and shows where it crashes."""
    if not LINUX:
        return f"lldb --batch -o run -k bt -k quit -- {command}"
    return f"gdb -batch -ex run -ex backtrace {'--args ' if ' ' in command else ''}{command}"
