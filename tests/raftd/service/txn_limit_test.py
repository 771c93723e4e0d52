#!/usr/bin/python3
"""--max-txn-ops limits a member's clients, and has no effect on the entries that it applies.

    txn_limit_test.py RAFTD
"""

import os
import signal
import sys
import unittest

from cluster import insist
from grpc_client import ALL_KEYS
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
TOO_MANY = "etcdserver: too many operations in txn request"


def puts(count):
    return [{"request_put": {"key": b"%d" % number}} for number in range(count)]


def reads(count):
    return [{"request_range": {"key": b"0"}}] * count


class TxnLimit(unittest.TestCase):
    def setUp(self):
        self.cluster = GrpcCluster(self.addCleanup, RAFTD)
        self.generous, self.strict, self.default = self.cluster.members
        self.generous.command += ["--max-txn-ops", "1024"]
        self.strict.command += ["--max-txn-ops", "4"]
        self.cluster.start()

    def count_at(self, member):
        return int(insist(lambda: member.call("/v3/kv/range", key="AA==", range_end="AA==",
                                              count_only=True)).get("count", 0))

    def test_each_member_enforces_its_own_limit(self):
        for member, limit in ((self.generous, 1024), (self.strict, 4), (self.default, 128)):
            client = self.cluster.client(member)
            for operations in (puts, reads):
                response = client.call("Txn", success=operations(limit))
                self.assertEqual(len(response.responses), limit)
                nested = [{"request_txn": {"success": operations(limit)}}]
                for too_large in (operations(limit + 1), nested):
                    self.assertEqual(client.attempt("Txn", success=too_large).message, TOO_MANY)

    def test_every_member_applies_and_replays_a_large_transaction(self):
        self.cluster.client(self.generous).call("Txn", success=puts(1024))
        for member in self.cluster.members:
            self.assertEqual(self.cluster.client(member).call("Range", **ALL_KEYS).count, 1024)
        for member in self.cluster.members:
            member.stop(signal.SIGKILL)
        self.generous.command += ["--max-txn-ops", "4"]
        self.cluster.start()
        self.assertEqual([self.count_at(member) for member in self.cluster.members], 3 * [1024])

        # This replays the log without a member.
        for member in self.cluster.members:
            member.stop()
        self.strict.command.append("--force-new-cluster")
        self.strict.start()
        self.strict.wait_until_it_says("serving HTTP")
        self.assertEqual(self.count_at(self.strict), 1024)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
