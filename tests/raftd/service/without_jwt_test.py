#!/usr/bin/python3
"""A raftd that was built without libjose rejects --auth-token jwt, and gives the remedy.

    without_jwt_test.py RAFTD
"""

import os
import subprocess
import sys
import tempfile
import unittest

from cluster import PATIENCE, Cluster

RAFTD = os.path.abspath(sys.argv[1])


class WithoutJwt(unittest.TestCase):
    def test_the_check_and_the_start_fail_before_they_create_a_file(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        cluster = Cluster(RAFTD, folder, "--auth-token=jwt,sign-method=HS256,priv-key=key", size=1)
        options = cluster.members[0].command[1:]
        for command in ([RAFTD, "check-config"], [RAFTD]):
            done = subprocess.run([*command, *options], cwd=folder, capture_output=True,
                                  encoding="utf-8", timeout=PATIENCE, check=False)
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stderr, "--auth-token: .*built without JWT.*'simple'.*libjose")
            self.assertEqual(os.listdir(folder), [])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
