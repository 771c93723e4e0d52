"""Linux process control, so that no program outlives the run that started it."""

import contextlib
import ctypes
import os
import signal
from pathlib import Path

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


def seconds_waiting_for_cpu(pid: int, depth: int = 0) -> float:
    """How long the process's most delayed thread was ready to run, but other work had the CPU.
    With a depth, it is that of its first child, or grandchild, and so on."""
    waits = [0]
    # A thread may have exited, or the kernel may keep no statistics.
    with contextlib.suppress(OSError, IndexError):
        for _ in range(depth):
            pid = int(Path(f"/proc/{pid}/task/{pid}/children").read_bytes().split()[0])
        for thread in Path(f"/proc/{pid}/task").iterdir():
            waits.append(int((thread / "schedstat").read_bytes().split()[1]))
    return max(waits) / 1e9


def children() -> list[int]:
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, IndexError):  # it has just exited
            parent = (process / "stat").read_bytes().rpartition(b")")[2].split()[1]
            if int(parent) == os.getpid():
                found.append(int(process.name))
    return found


def usage_of_descendants() -> tuple[float, int]:
    """Their CPU seconds, including those of the children they have reaped, and resident bytes."""
    by_parent: dict[int, list[tuple[int, int, int]]] = {}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, IndexError):  # it has just exited
            fields = (process / "stat").read_bytes().rpartition(b")")[2].split()
            by_parent.setdefault(int(fields[1]), []).append(
                (int(process.name), sum(map(int, fields[11:15])), int(fields[21])))
    found = by_parent.pop(os.getpid(), [])
    for pid, _, _ in found:  # the list grows
        found += by_parent.pop(pid, [])
    return (sum(ticks for _, ticks, _ in found) / os.sysconf("SC_CLK_TCK"),
            sum(pages for _, _, pages in found) * os.sysconf("SC_PAGE_SIZE"))


def kill_descendants() -> bool:
    """Kills and reaps all descendants; returns whether any was running. Needs adopt_orphans()."""
    were_running = False
    with contextlib.suppress(ChildProcessError):  # none is left
        while True:
            if os.waitpid(-1, os.WNOHANG)[0] == 0:
                were_running = True
                running = children()
                for child in running:
                    os.kill(child, signal.SIGKILL)
                for child in running:
                    os.waitpid(child, 0)
    return were_running
