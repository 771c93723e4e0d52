#!/usr/bin/python3
"""A quick check that raftd works: three members serve gRPC and HTTP, and survive a leader crash.

    smoke_test.py RAFTD
"""

import os
import shutil
import signal
import sys
import unittest

from cluster import b64, begun_for, insist

RAFTD = os.path.abspath(sys.argv[1])


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class ThreeMembers(unittest.TestCase):
    """Every request is retried, because a busy machine can cause an election at any time."""

    def setUp(self) -> None:
        self.cluster = begun_for(self, RAFTD)

    def assert_stored(self, key: str, value: str) -> None:
        """Reads the key from every running member, over both protocols."""
        for member in self.cluster.members:
            if member.process:
                printed = insist(lambda at=member: self.cluster.etcdctl("get", key, at=at))
                self.assertEqual(printed, f"{key}\n{value}")
                response = insist(lambda at=member: at.call("/v3/kv/range", key=b64(key)))
                self.assertEqual([pair["value"] for pair in response["kvs"]], [b64(value)])

    def test_writes_survive_the_crash_of_the_leader(self) -> None:
        insist(lambda: self.cluster.etcdctl("put", "before", "over gRPC"))
        self.assert_stored("before", "over gRPC")

        leader = self.cluster.leader()
        leader.stop(signal.SIGKILL)
        survivor = self.cluster.leader()
        insist(lambda: survivor.call("/v3/kv/put", key=b64("after"), value=b64("over HTTP")))

        leader.start()
        leader.wait_until_it_says("serving HTTP")
        self.assert_stored("before", "over gRPC")
        self.assert_stored("after", "over HTTP")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
