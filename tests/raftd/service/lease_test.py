#!/usr/bin/python3
"""Lease IDs and TTLs on one member.

    lease_test.py RAFTD [TEST]
"""

import os
import shutil
import signal
import subprocess
import sys
import time
import unittest

from cluster import PATIENCE
from grpc_client import Error, prefix
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])


class OneMember(unittest.TestCase):
    def start(self, *options):
        self.cluster = GrpcCluster(self.addCleanup, RAFTD, *options, size=1).start()
        (self.member,) = self.cluster.members
        self.client = self.cluster.client(self.member)

    def snapshot(self, *arguments):
        subprocess.run([RAFTD, "snapshot", *arguments], cwd=self.member.folder, check=True,
                       stdout=subprocess.DEVNULL, timeout=PATIENCE)

    def lock(self):
        lease = self.client.call("LeaseGrant", TTL=600).ID
        return lease, self.client.call("Lock", name=b"lock", lease=lease).key

    def test_a_client_from_before_a_restore_cannot_release_a_new_lock(self):
        self.start()
        self.snapshot("save", "backup", "--endpoint", self.member.client_url)
        old_lease, old_key = self.lock()

        self.member.stop(signal.SIGKILL)
        shutil.rmtree(os.path.join(self.member.folder, "a.raft"))
        self.snapshot("restore", "backup", "--name", "a", "--bump-revision", "0",
                      "--initial-cluster", f"a={self.member.peer_url}")
        self.cluster.start()
        new_lease, new_key = self.lock()

        self.assertNotEqual(new_lease, old_lease)
        self.assertNotEqual(new_key, old_key)
        self.assertEqual(self.client.attempt("LeaseRevoke", ID=old_lease),
                         Error("NOT_FOUND", "etcdserver: requested lease not found"))
        holders = self.client.call("Range", **prefix(b"lock/")).kvs
        self.assertEqual([pair.key for pair in holders], [new_key])

    def test_the_minimum_ttl_is_one_and_a_half_election_timeouts_rounded_up(self):
        for options, minimum in (((), 2), (("--election-timeout", "1500"), 3)):
            self.start(*options)
            granted = [self.client.call("LeaseGrant", TTL=ttl).TTL for ttl in (-1, 0, 1, 4)]
            self.assertEqual(granted, [minimum, minimum, minimum, 4])

    def test_the_remaining_time_is_rounded_down(self):
        self.start()
        lease = self.client.call("LeaseGrant", TTL=600).ID
        time.sleep(0.5)
        response = self.client.call("LeaseTimeToLive", ID=lease)
        self.assertEqual(response.grantedTTL, 600)
        self.assertIn(response.TTL, range(600 - 2 * PATIENCE, 600))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
