"""A clock that jumps, a sync that fails and a bit that flips: for one process, unprivileged."""

import contextlib
import mmap
import os
import re
import struct
import subprocess
from pathlib import Path


def replace_in_memory(member, old, new):
    """Wherever the running member has these bytes."""
    process = Path("/proc", str(member.process.pid))
    with open(process / "mem", "r+b", buffering=0) as memory:
        for region in re.findall(r"(\w+)-(\w+) rw", (process / "maps").read_text(encoding="utf-8")):
            begin, end = (int(address, 16) for address in region)
            if end - begin > 1 << 27:  # a sanitizer's own
                continue
            with contextlib.suppress(OSError):  # it was given back meanwhile
                for found in re.finditer(old, os.pread(memory.fileno(), end - begin, begin)):
                    os.pwrite(memory.fileno(), new, begin + found.start())


class FaultyMachine:
    """The member runs on it from its next start on."""

    def __init__(self, member):
        library = Path(member.folder, "faulty_machine.so")
        if not library.exists():
            source = Path(__file__).with_suffix(".c")
            subprocess.run(["cc", "-shared", "-fPIC", source, "-o", library], check=True)
        knobs = Path(member.folder, member.name + ".machine")
        with open(knobs, "w+b") as file:
            file.truncate(32)
            self.knobs = mmap.mmap(file.fileno(), 0)
        member.variables |= {
            "LD_PRELOAD": str(library), "FAULTY_MACHINE": str(knobs),
            # The address sanitizer would like to be loaded first.
            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}

    def set_clock(self, seconds_ahead):
        """The time of day is wrong by so much from now on."""
        self.knobs[:8] = struct.pack("q", seconds_ahead)

    def fail_next_sync(self):
        """That of the log, with EIO."""
        self.knobs[8:16] = struct.pack("q", 1)

    def die_at_sync(self, count):
        """SIGKILL takes the place of the count-th sync from now on; 0 for never."""
        self.knobs[16:24] = struct.pack("q", count)

    def delay_syncs(self, milliseconds):
        """Each sync of a file takes this much longer from now on."""
        self.knobs[24:32] = struct.pack("q", milliseconds)
