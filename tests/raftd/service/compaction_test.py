#!/usr/bin/python3
"""The options of automatic compaction. tests/raftd/member/compactor_test.cpp covers its schedule.

    compaction_test.py RAFTD [TEST]
"""

import os
import subprocess
import sys
import time
import unittest

from cluster import PATIENCE, wait_until
from grpc_client import Error
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
QUICK = ("--heartbeat-interval", "20", "--election-timeout", "200")
COMPACTED = Error("OUT_OF_RANGE", "etcdserver: mvcc: required revision has been compacted")


class AutomaticCompaction(unittest.TestCase):
    def start(self, *options):
        cluster = GrpcCluster(self.addCleanup, RAFTD, *QUICK, *options, size=1).start()
        (self.member,) = cluster.members
        self.client = cluster.client(self.member)

    def put(self):
        return self.client.call("Put", key=b"key").header.revision

    def is_compacted(self, revision):
        return self.client.attempt("Range", key=b"key", revision=revision) == COMPACTED

    def test_a_duration_selects_periodic_compaction(self):
        self.start("--auto-compaction-retention", "1500ms")
        old = self.put()
        superseded = time.monotonic()
        latest = self.put()
        wait_until(lambda: self.is_compacted(old))
        self.assertGreater(time.monotonic() - superseded, 1.49)
        self.assertFalse(self.is_compacted(latest))
        self.member.wait_until_it_says(f"auto-compaction: compacted to revision {latest}")

    def test_an_unusable_retention_is_rejected(self):
        for mode, retention, code, message in (
                ("revision", "5m", 2, "give a number of revisions"), ("revision", "0s", 0, ""),
                ("revision", str(2**63 - 1), 0, ""), ("revision", str(2**63), 2, "whole number"),
                ("periodic", "9999999", 2, "under 292 years"), ("periodic", "72", 0, "")):
            done = subprocess.run([RAFTD, "check-config", "--auto-compaction-mode", mode,
                                   "--auto-compaction-retention", retention], capture_output=True,
                                  encoding="utf-8", timeout=PATIENCE, check=False)
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertIn(message, done.stderr)

    def test_a_bare_number_is_not_seconds(self):
        for mode in ("periodic", "revision"):
            self.start("--auto-compaction-mode", mode, "--auto-compaction-retention", "1")
            old, _, _ = self.put(), self.put(), self.put()
            time.sleep(2.5)
            self.assertFalse(self.is_compacted(old), mode)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
