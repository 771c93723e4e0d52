#!/usr/bin/python3
"""Membership changes while a member is down must not stop the cluster.

    reconfiguration_test.py RAFTD [TEST]
"""

import os
import signal
import socket
import sys
import time
import unittest

from cluster import free_ports, insist, wait_until
from grpc_client import Error
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
UNHEALTHY = Error("UNAVAILABLE", "etcdserver: unhealthy cluster")


class OneFollowerIsDown(unittest.TestCase):
    def start(self, size):
        self.cluster = GrpcCluster(self.addCleanup, RAFTD, size=size).start()
        self.ids = {member: self.cluster.id_of(member) for member in self.cluster.members}

    def kill_last_follower(self):
        """Its log stays as long as the leader's, so it looks like a good successor."""
        self.cluster.wait_until_ready()
        dead = self.cluster.followers()[-1]
        dead.stop(signal.SIGKILL)
        time.sleep(3)  # three election timeouts, for the leader to notice
        return dead

    def assert_serves(self, members):
        for member in members:
            client = self.cluster.client(member)
            insist(lambda: client.call("Put", key=b"key", value=b"value"))

    def assert_members(self, at, expected):
        listed = insist(lambda: self.cluster.client(at).call("MemberList", linearizable=True))
        self.assertCountEqual([member.ID for member in listed.members],
                              [self.ids[member] for member in expected])

    def test_only_changes_that_keep_a_reachable_quorum_are_accepted(self):
        self.start(3)
        dead = self.kill_last_follower()
        leader, (follower,) = self.cluster.leader(), self.cluster.followers()
        url = f"http://127.0.0.1:{free_ports(1)[0]}"
        for client in map(self.cluster.client, (leader, follower)):
            self.assertEqual(client.attempt("MemberRemove", ID=self.ids[follower]), UNHEALTHY)
            self.assertEqual(client.attempt("MemberRemove", ID=self.ids[leader]), UNHEALTHY)
            self.assertEqual(client.attempt("MemberAdd", peerURLs=[url]), UNHEALTHY)
        self.assert_serves([leader, follower])
        self.assert_members(follower, [leader, follower, dead])

        self.cluster.client(follower).call("MemberRemove", ID=self.ids[dead])
        self.assert_serves([leader, follower])
        self.assert_members(follower, [leader, follower])

    def test_a_removed_member_is_neither_dialed_nor_reported_after_a_restart(self):
        self.start(3)
        dead = self.kill_last_follower()
        self.cluster.client(self.cluster.leader()).call("MemberRemove", ID=self.ids[dead])
        survivors = self.cluster.running()
        self.cluster.wait_until_ready()
        self.cluster.processes.stop()
        for member in survivors:
            member.start()
        self.cluster.wait_until_ready()
        port = int(dead.peer_url.rpartition(":")[2])
        with socket.create_server(("127.0.0.1", port)) as address:
            address.settimeout(2)  # several times the longest pause between two attempts

            def is_left_alone():
                try:
                    address.accept()[0].close()
                except TimeoutError:
                    return True
                return False
            wait_until(is_left_alone)
        for member in survivors:
            self.assertNotIn(f"cannot reach {dead.name} ", member.log()[member.before:])

    def test_a_removed_leader_stops_and_a_live_member_takes_over(self):
        self.start(5)
        dead = self.kill_last_follower()
        leader, survivors = self.cluster.leader(), self.cluster.followers()
        self.cluster.client(survivors[0]).call("MemberRemove", ID=self.ids[leader])
        self.assertEqual(leader.ended(), 2)
        self.assert_serves(survivors)
        self.assert_members(survivors[0], [*survivors, dead])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
