"""Process control, so that no program outlives the run that started it."""

import contextlib
import fcntl
import os
import termios

from system import LINUX

if LINUX:
    from linux_processes import (SAMPLE_SECONDS, adopt_orphans, descendants, die_with_parent,
                                 kill_descendants, private_file_sizes, process_group)
else:
    from posix_processes import (SAMPLE_SECONDS, adopt_orphans, descendants, die_with_parent,
                                 kill_descendants, private_file_sizes, process_group)

__all__ = ["SAMPLE_SECONDS", "adopt_orphans", "descendants", "detach_from_terminal",
           "die_with_parent", "kill_descendants", "private_file_sizes", "process_group"]


def detach_from_terminal() -> None:
    """Unlike setsid(), this keeps the scheduling group, so `nice ./learn grade` still works."""
    os.setpgid(0, 0)
    with contextlib.suppress(OSError), open("/dev/tty", "rb", buffering=0) as terminal:
        fcntl.ioctl(terminal, termios.TIOCNOTTY)
