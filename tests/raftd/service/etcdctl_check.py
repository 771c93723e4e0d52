#!/usr/bin/python3
"""The two load tests of etcdctl, against one member and against three. They take three minutes and
judge by the clock, so they want a quiet machine and are no part of `./learn test`.

    etcdctl_check.py RAFTD
"""

import os
import subprocess
import sys
import unittest

from cluster import begun_for, environment

RAFTD = os.path.abspath(sys.argv[1])


class OneMember(unittest.TestCase):
    """A cluster of one."""

    size = 1

    def setUp(self):
        self.cluster = begun_for(self, RAFTD, size=self.size)

    def check(self, what, endpoints):
        """It passes, and takes its keys away again."""
        done = subprocess.run(["etcdctl", "--endpoints", endpoints, "check", what], check=False,
                              capture_output=True, encoding="utf-8", env=environment(), timeout=180)
        verdicts = [line for line in done.stdout.splitlines() if line.startswith(("PASS", "FAIL"))]
        print(*verdicts, sep="\n")
        self.assertEqual((done.returncode, verdicts[-1][:4]), (0, "PASS"), done.stderr)
        self.assertEqual(self.cluster.etcdctl("get", "", "--prefix"), "")

    def test_perf(self):
        self.check("perf", self.cluster.endpoints())

    def test_datascale(self):
        self.check("datascale", self.cluster.endpoints())


class ThreeMembers(OneMember):
    """The usual one."""

    size = 3


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
