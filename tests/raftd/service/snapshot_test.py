#!/usr/bin/python3
"""A leader whose snapshot file is corrupt logs it, replaces it and still serves a follower.

    snapshot_test.py RAFTD [TEST]
"""

import os
import pathlib
import sys
import time
import unittest

from cluster import b64, begun_for

RAFTD = os.path.abspath(sys.argv[1])
VALUE = b64("v" * 1_000_000)


def snapshots_of(member):
    """The member's finished snapshot files."""
    return list(pathlib.Path(member.folder).glob(f"{member.name}.*/**/0*.snapshot"))


def wait_for(condition):
    """Allows far longer than usual: a transfer of 70 MB takes a thousand syncs."""
    deadline = time.monotonic() + 180
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("the condition did not hold within 180 s")
        time.sleep(0.1)


class CorruptSnapshot(unittest.TestCase):
    def test_the_leader_replaces_it(self):
        cluster = begun_for(self, RAFTD)
        leader = cluster.leader()
        lagging = next(member for member in cluster.members if member is not leader)
        lagging.stop()
        # Far fewer entries than --snapshot-count, so it is their size that triggers the snapshot.
        for _ in range(70):
            leader.call("/v3/kv/put", key=b64("k"), value=VALUE)
        wait_for(lambda: snapshots_of(leader))
        (snapshot,) = snapshots_of(leader)
        with snapshot.open("r+b") as file:
            file.seek(snapshot.stat().st_size - 10_000)
            file.write(b"corrupt")

        lagging.start()
        wait_for(lambda: f"snapshot {snapshot.name} failed its checksum" in leader.log())
        wait_for(lambda: snapshots_of(lagging))
        (found,) = lagging.call("/v3/kv/range", key=b64("k"))["kvs"]
        self.assertEqual((found["version"], found["value"]), ("70", VALUE))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
