#!/usr/bin/python3
"""Leases survive a slow network and a frozen leader if they are renewed, and expire if not.

    lease_faults_test.py RAFTD [TEST]
"""

import os
import signal
import sys
import time
import unittest

from delaying_proxy import DelayedCluster
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])


class Renewals(unittest.TestCase):
    def test_many_leases_on_one_stream_share_round_trips(self):
        # With one round trip per renewal, the last lease would wait for five times its TTL.
        count, ttl = 1500, 30
        cluster = GrpcCluster(self.addCleanup, RAFTD, kind=DelayedCluster).start()
        leader, follower = map(cluster.client, (cluster.leader(), cluster.followers()[0]))
        leases = list(range(1, count + 1))
        for first in range(0, count, 100):
            grants = [leader.start("LeaseGrant", ID=lease, TTL=ttl)
                      for lease in leases[first:first + 100]]
            for grant in grants:
                grant.result()

        cluster.processes.proxy.delay = 0.05
        for client in (leader, follower):
            with client.stream("LeaseKeepAlive") as renewals:
                for lease in leases:
                    renewals.send(ID=lease)
                for lease in leases:
                    response = renewals.receive()
                    self.assertEqual((response.ID, response.TTL), (lease, ttl))
        self.assertEqual(len(leader.call("LeaseLeases").leases), count)

    def test_a_renewal_sent_to_a_frozen_leader_is_retried_at_the_new_one(self):
        ttl = 5
        cluster = GrpcCluster(self.addCleanup, RAFTD, "--election-timeout", "500",
                              "--heartbeat-interval", "50").start()
        follower = cluster.client(cluster.followers()[0])
        lease = follower.call("LeaseGrant", TTL=ttl).ID
        follower.call("Put", key=b"leased", lease=lease)
        with follower.stream("LeaseKeepAlive") as renewals:
            renewals.send(ID=lease)
            self.assertEqual(renewals.receive().TTL, ttl)
            cluster.leader().process.send_signal(signal.SIGSTOP)
            renewals.send(ID=lease)
            self.assertEqual(renewals.receive().TTL, ttl)
        self.assertEqual(follower.call("Range", key=b"leased").count, 1)


class Expiry(unittest.TestCase):
    def test_leader_changes_do_not_extend_a_lease_forever(self):
        ttl = 6
        cluster = GrpcCluster(self.addCleanup, RAFTD).start()
        client = cluster.client(cluster.members[0])
        lease = client.call("LeaseGrant", TTL=ttl).ID
        client.call("Put", key=b"leased", lease=lease)
        for _ in range(15):
            time.sleep(ttl / 2)
            cluster.move_leader(cluster.followers()[0])
            if client.call("Range", key=b"leased").count == 0:
                return
        self.fail("the lease has not expired")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
