#!/usr/bin/python3
"""A member on a small file system, which somebody else fills. The member stops and says why; when
there is space again, it has every write that it has answered.

    full_disk.py RAFTD
"""

import contextlib
import itertools
import os
import signal
import subprocess
import sys
import tempfile
from http.client import HTTPException
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "service"))
from cluster import Cluster, b64

SKIPPED = 77
VALUE = b64("x" * (1 << 20))


@contextlib.contextmanager
def small_disk():
    """A tmpfs in a namespace of its own: that needs no privilege, and ends with this process."""
    script = 'mount -t tmpfs -o size=200m small "$0" && echo mounted && cat'
    with tempfile.TemporaryDirectory() as place, subprocess.Popen(
            ["unshare", "--map-root-user", "--mount", "sh", "-c", script, place],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder:
        if not holder.stdout.readline():
            print("skipped: this user may not mount a file system in a namespace")
            sys.exit(SKIPPED)
        yield Path(f"/proc/{holder.pid}/root{place}")


def fill(file):
    """To the last byte."""
    with contextlib.suppress(OSError), open(file, "wb", buffering=0) as filler:
        while True:
            filler.write(bytes(1 << 20))


def start(member):
    """Returns when it serves."""
    member.start()
    member.wait_until_it_says("elected leader")
    member.wait_until_it_says("serving HTTP")


def write_until_refused(member):
    """The keys whose writes were answered."""
    with contextlib.suppress(RuntimeError, OSError, HTTPException):
        for key in (b64(str(number)) for number in itertools.count()):
            member.call("/v3/kv/put", key=key, value=VALUE)
            yield key


def main(raftd):
    """Raises what is wrong."""
    with tempfile.TemporaryDirectory() as folder, small_disk() as disk:
        (member,) = Cluster(raftd, folder, "--data-dir", str(disk / "data"), size=1).members
        try:
            start(member)
            fill(disk / "filler")
            answered = list(write_until_refused(member))
            assert answered and member.ended() == 1, member.log()
            assert "No space left on device" in member.log(), member.log()
            (disk / "filler").unlink()
            start(member)
            for key in answered:
                assert member.call("/v3/kv/range", key=key)["kvs"][0]["value"] == VALUE
        finally:
            member.stop(signal.SIGKILL)
    print(f"{len(answered)} writes were answered before the member stopped; it has them all")


if __name__ == "__main__":
    main(os.path.abspath(sys.argv[1]))
