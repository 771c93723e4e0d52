"""A loaded machine for one program, at the cost of one core for a few seconds."""

import contextlib
import os
import subprocess
import sys

MAX_SECONDS = 120


@contextlib.contextmanager
def starved(seconds):
    """Yields Python code that spends `seconds` ready to run, but gets a tenth of a core at most."""
    pin = f"import os, time\nos.sched_setaffinity(0, [{min(os.sched_getaffinity(0))}])\n"
    spin = "end = time.monotonic() + {}\nwhile time.monotonic() < end: pass\n"
    # Linux may share a core equally among sessions, so each rival has its own.
    rivals = [subprocess.Popen([sys.executable, "-S", "-c", pin + spin.format(MAX_SECONDS)],
                               start_new_session=True) for _ in range(9)]
    try:
        yield pin + spin.format(seconds)
    finally:
        for rival in rivals:
            rival.kill()
            rival.wait()
