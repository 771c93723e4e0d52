#!/usr/bin/python3
"""Overwrites one 1 MB key in a three-member cluster, and prints each member's peak memory and disk.

    large_values_bench.py RAFTD [WRITES]
"""

import json
import os
import pathlib
import re
import signal
import sys
import tempfile

from cluster import Cluster, b64

WRITES_PER_COMPACTION = 50
MEBIBYTE = 1 << 20


def peak_memory(member):
    """The peak resident size, in bytes."""
    status = pathlib.Path(f"/proc/{member.process.pid}/status").read_text(encoding="ascii")
    return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) * 1024


def disk_usage(member):
    """The size of the member's files, in bytes."""
    total = 0
    for path in pathlib.Path(member.folder).glob(f"{member.name}.*/**/*"):
        try:
            total += path.stat().st_size
        except FileNotFoundError:  # renamed or removed since the listing
            pass
    return total


def overwrite(cluster, writes):
    """Returns the highest disk usage seen for each member."""
    leader = cluster.leader()
    client = leader.connection()
    request = json.dumps({"key": b64("key"), "value": b64("v" * 1_000_000)}).encode()
    disk = {member.name: 0 for member in cluster.members}
    for write in range(1, writes + 1):
        client.request("POST", "/v3/kv/put", request)
        response = json.load(client.getresponse())
        if "header" not in response:
            sys.exit(f"write {write} failed: {response}")
        if write % 10 == 0:
            disk = {m.name: max(disk[m.name], disk_usage(m)) for m in cluster.members}
        if write % WRITES_PER_COMPACTION == 0:
            leader.call("/v3/kv/compaction", revision=response["header"]["revision"])
    return disk


def main():
    raftd = os.path.abspath(sys.argv[1])
    writes = int(sys.argv[2]) if len(sys.argv) > 2 else 10_000
    with tempfile.TemporaryDirectory(dir=os.path.dirname(raftd)) as folder:
        cluster = Cluster(raftd, folder)
        try:
            cluster.start()
            for member in cluster.members:
                member.wait_until_it_says("elected leader")
            disk = overwrite(cluster, writes)
            print(f"{writes:,} writes of 1 MB, with a compaction every {WRITES_PER_COMPACTION}")
            print("member  peak memory  peak disk")
            for member in cluster.members:
                print(f"{member.name:6} {peak_memory(member) / MEBIBYTE:8.0f} MiB "
                      f"{disk[member.name] / MEBIBYTE:6.0f} MiB")
        finally:
            cluster.stop(signal.SIGKILL)


if __name__ == "__main__":
    main()
