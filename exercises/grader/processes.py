"""Process control, so that no program outlives the run that started it."""

import contextlib
import fcntl
import os
import termios

from system import LINUX

if LINUX:
    from linux_processes import (adopt_orphans, die_with_parent, kill_descendants, process_group,
                                 seconds_waiting_for_cpu, usage_of_descendants)
else:
    from posix_processes import (adopt_orphans, die_with_parent, kill_descendants, process_group,
                                 seconds_waiting_for_cpu, usage_of_descendants)

__all__ = ["adopt_orphans", "detach_from_terminal", "die_with_parent", "kill_descendants",
           "process_group", "seconds_waiting_for_cpu", "usage_of_descendants"]


def detach_from_terminal() -> None:
    """Unlike setsid(), this keeps the scheduling group, so `nice ./learn grade` still works."""
    os.setpgid(0, 0)
    with contextlib.suppress(OSError), open("/dev/tty", "rb", buffering=0) as terminal:
        fcntl.ioctl(terminal, termios.TIOCNOTTY)
