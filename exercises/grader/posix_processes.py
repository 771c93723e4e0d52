"""The functions of linux_processes.py for macOS, which has no /proc and cannot adopt orphans.
Process groups take their place, so an orphan that has left its program's group survives."""

import contextlib
import os
import signal
import subprocess
from collections.abc import Iterator, Sequence

from system import Process, running_processes

SAMPLE_SECONDS = 0.25  # each sample starts ps

group_leaders: set[int] = set()  # of the groups that process_group() has open


def adopt_orphans() -> None:
    """Not possible here. kill_descendants() finds orphans by their group."""


def die_with_parent() -> None:
    """Not possible here. A program dies with its worker through process_group(). A worker whose
    parent gets SIGKILL finishes its task."""


@contextlib.contextmanager
def process_group() -> Iterator[int]:
    """Gives Popen's `process_group` for one program. The group's leader kills the group when its
    input is closed, which also happens if this process is killed."""
    with subprocess.Popen(["/bin/sh", "-c", "read line; kill -KILL 0"], stdin=subprocess.PIPE,
                          process_group=0) as leader:
        group_leaders.add(leader.pid)
        try:
            yield leader.pid
        finally:
            group_leaders.remove(leader.pid)


def descendants() -> Iterator[Process]:
    """Parents come first. Includes the orphans in any group that a descendant leads."""
    processes = running_processes()
    found: dict[int, Process] = {}
    while more := {process.pid: process for process in processes if process.pid not in found and (
            process.parent == os.getpid() or process.parent in found or process.group in found)}:
        found |= more
    return (process for process in found.values() if process.pid not in group_leaders)


def private_file_sizes(processes: Sequence[Process], mounts: Sequence[str],
                       capacity: int) -> Iterator[int]:
    """There is no sandbox here, and open files are unknown."""
    return iter(())


def kill_descendants() -> bool:
    """Kills all descendants; returns whether any was running."""
    were_running = False
    while running := list(descendants()):
        were_running = True
        for process in running:
            with contextlib.suppress(ProcessLookupError):
                os.kill(process.pid, signal.SIGKILL)
    return were_running
