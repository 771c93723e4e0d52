"""Linux process control, so that no program outlives the run that started it."""

import contextlib
import ctypes
import os
import re
import signal
from collections.abc import Iterable, Iterator, Sequence
from itertools import repeat
from pathlib import Path

from system import BUSY_STATES, Process

SAMPLE_SECONDS = 0.1
# Mapped files are left out, because the machine's load decides how much of them is resident.
MEMORY_FIELD = re.compile(rb"(?m)^(?:RssAnon|RssShmem|VmSwap):\s*(\d+) kB")
LISTS_CHILDREN = os.path.exists("/proc/thread-self/children")  # an option of the kernel
PR_SET_PDEATHSIG = 1
PR_SET_CHILD_SUBREAPER = 36
LIBC = ctypes.CDLL(None, use_errno=True)


def prctl(option: int, value: int) -> None:
    if LIBC.prctl(option, *map(ctypes.c_ulong, (value, 0, 0, 0))) != 0:
        raise OSError(ctypes.get_errno(), f"prctl: {os.strerror(ctypes.get_errno())}")


def adopt_orphans() -> None:
    """Makes this process the parent of orphaned descendants, even those that called setsid()."""
    prctl(PR_SET_CHILD_SUBREAPER, 1)


def die_with_parent() -> None:
    prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


def process_group() -> contextlib.AbstractContextManager[int]:
    """Gives Popen's `process_group` for one program. Here, the program starts a new group."""
    return contextlib.nullcontext(0)


def stat_fields(folder: Path) -> list[bytes]:
    """Those after the name, which may contain anything."""
    return (folder / "stat").read_bytes().rpartition(b")")[2].split()


def children_of(parent: int) -> list[int]:
    found: list[int] = []
    for folder in Path("/proc").glob(f"{parent}/task/*" if LISTS_CHILDREN else "[0-9]*"):
        with contextlib.suppress(OSError, IndexError):  # it has just exited
            if LISTS_CHILDREN:
                found += map(int, (folder / "children").read_bytes().split())
            elif int(stat_fields(folder)[1]) == parent:
                found.append(int(folder.name))
    return found


def is_busy(thread: Path) -> bool:
    with contextlib.suppress(OSError, IndexError):
        return stat_fields(thread)[0].decode() in BUSY_STATES
    return False


def seconds(ticks: Iterable[bytes]) -> float:
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


def descendants() -> Iterator[Process]:
    """Parents come first."""
    pending = children_of(os.getpid())
    for pid in pending:  # the list grows
        with contextlib.suppress(OSError, IndexError):
            folder = Path("/proc", str(pid))
            fields, threads = stat_fields(folder), list((folder / "task").iterdir())
            # The main thread has no memory if it has exited before the others.
            memory = MEMORY_FIELD.findall((threads[-1] / "status").read_bytes())
            yield Process(pid, int(fields[1]), int(fields[2]), seconds(fields[11:13]),
                          1024 * sum(map(int, memory)), any(map(is_busy, threads)), len(threads),
                          seconds(fields[13:15]))
            pending += children_of(pid)


def tmpfs_usage(processes: Iterable[Process], mounts: Sequence[str],
                capacity: int) -> dict[int, os.statvfs_result]:
    """Of the sandboxes' own file systems, by device. They have `capacity` bytes."""
    own = {os.stat(mount).st_dev for mount in mounts if os.path.exists(mount)}
    found = {}
    for path in (f"/proc/{process.pid}/root{mount}" for process in processes for mount in mounts):
        with contextlib.suppress(OSError):
            device, usage = os.stat(path).st_dev, os.statvfs(path)
            if device not in own and usage.f_blocks * usage.f_frsize == capacity:
                found[device] = usage
    return found


def deleted_files(pid: int) -> Iterator[os.stat_result]:
    """Those that the process keeps open."""
    with contextlib.suppress(OSError), os.scandir(f"/proc/{pid}/fd") as descriptors:
        for descriptor in descriptors:
            with contextlib.suppress(OSError):
                if (file := descriptor.stat()).st_nlink == 0:
                    yield file


def private_file_sizes(processes: Sequence[Process], mounts: Sequence[str],
                       capacity: int) -> Iterator[int]:
    """The bytes of the files that only these processes can see: those in a sandbox's `mounts`, and
    deleted ones. Only the number and the sum of the sizes are exact."""
    file_systems = tmpfs_usage(processes, mounts, capacity)
    for usage in file_systems.values():
        yield (usage.f_blocks - usage.f_bfree) * usage.f_frsize
        yield from repeat(0, usage.f_files - usage.f_ffree - 1)
    yield from {(file.st_dev, file.st_ino): file.st_size
                for process in processes for file in deleted_files(process.pid)
                if file.st_dev not in file_systems}.values()


def kill_descendants() -> bool:
    """Kills and reaps all descendants; returns whether any was running. Needs adopt_orphans()."""
    were_running = False
    with contextlib.suppress(ChildProcessError):  # none is left
        while True:
            if os.waitpid(-1, os.WNOHANG)[0] == 0:
                were_running = True
                running = children_of(os.getpid())
                for child in running:
                    os.kill(child, signal.SIGKILL)
                for child in running:
                    os.waitpid(child, 0)
    return were_running
