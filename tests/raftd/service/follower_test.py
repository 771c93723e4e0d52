#!/usr/bin/python3
"""A follower's responses must agree with its own state and with the leader's.

    follower_test.py RAFTD [TEST]
"""

import os
import signal
import sys
import unittest

from grpc_client import prefix
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
ROUNDS = 60


class RequestsAtAFollower(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = GrpcCluster(cls.addClassCleanup, RAFTD).start()
        cls.leader = cluster.client(cluster.leader())
        cls.follower = cluster.client(cluster.followers()[0])

    def test_a_serializable_read_sees_the_put_before_it(self):
        for number in range(ROUNDS):
            value = b"%d" % number
            revision = self.follower.call("Put", key=b"read", value=value).header.revision
            read = self.follower.call("Range", key=b"read", revision=revision, serializable=True)
            self.assertEqual([pair.value for pair in read.kvs], [value])

    def test_a_watch_from_now_does_not_see_the_put_before_it(self):
        for _ in range(ROUNDS):
            with self.follower.stream("Watch") as watch:
                self.follower.call("Put", key=b"watched", value=b"before")
                watch.send(create_request={"key": b"watched"})
                self.assertTrue(watch.receive().created)
                self.follower.call("Put", key=b"watched", value=b"after")
                self.assertEqual([event.kv.value for event in watch.receive().events], [b"after"])

    def test_no_renewal_succeeds_at_or_after_the_revision_of_the_revocation(self):
        with self.follower.stream("LeaseKeepAlive") as renewals:
            def renew(lease):
                renewals.send(ID=lease)
                return renewals.receive()

            for _ in range(ROUNDS):
                lease = self.leader.call("LeaseGrant", TTL=600).ID
                self.leader.call("Put", key=b"leased", lease=lease)
                newest = renew(lease)
                self.assertEqual(newest.TTL, 600)
                revocation = self.leader.start("LeaseRevoke", ID=lease)
                while (response := renew(lease)).TTL > 0:
                    newest = response
                self.assertLess(newest.header.revision, revocation.result().header.revision)

    def test_a_large_response_to_a_write_arrives(self):
        values = [bytes([number]) * 1_000_000 for number in range(5)]
        for number, value in enumerate(values):
            self.follower.call("Put", key=b"large/%d" % number, value=value)
        deleted = self.follower.call("DeleteRange", **prefix(b"large/"), prev_kv=True)
        self.assertEqual(deleted.deleted, 5)
        self.assertTrue([pair.value for pair in deleted.prev_kvs] == values)


class TheLeaderFreezes(unittest.TestCase):
    def test_requests_in_flight_are_retried_and_writes_apply_once(self):
        cluster = GrpcCluster(self.addCleanup, RAFTD).start()
        leader, follower = cluster.leader(), cluster.client(cluster.followers()[0])
        # The first puts race with the signal, and may already be in the followers' logs.
        puts = [follower.start("Put", key=b"counter") for _ in range(20)]
        leader.process.send_signal(signal.SIGSTOP)
        puts += [follower.start("Put", key=b"counter") for _ in range(20)]
        read = follower.start("Range", key=b"missing")
        self.assertEqual(len({put.result().header.revision for put in puts}), 40)
        self.assertEqual(read.result().count, 0)
        self.assertEqual(follower.call("Range", key=b"counter").kvs[0].version, 40)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
