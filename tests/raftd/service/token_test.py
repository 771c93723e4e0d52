#!/usr/bin/python3
"""The lifetime of simple tokens depends on their use, and on no member's wall clock.

    token_test.py RAFTD [TEST]
"""

import os
import sys
import time
import unittest

from faulty_machine import FaultyMachine
from grpc_client import Error
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
INVALID_TOKEN = Error("UNAUTHENTICATED", "etcdserver: invalid auth token")


def enable_auth(client):
    client.call("UserAdd", name="root", password="secret")
    client.call("RoleAdd", name="root")
    client.call("UserGrantRole", user="root", role="root")
    client.call("AuthEnable")


def log_in(client):
    """Returns the metadata that carries the new token."""
    return [("token", client.call("Authenticate", name="root", password="secret").token)]


class SimpleTokens(unittest.TestCase):
    def assert_valid(self, client, token):
        self.assertNotIsInstance(client.attempt("Range", token, key=b"key"), Error)

    def test_an_early_use_renews_a_token_and_an_unused_token_expires(self):
        ttl = 20
        cluster = GrpcCluster(self.addCleanup, RAFTD, "--bcrypt-cost", "4",
                              "--auth-token-ttl", str(ttl), size=1).start()
        client = cluster.client(cluster.members[0])
        enable_auth(client)
        unused, used = log_in(client), log_in(client)
        time.sleep(0.4 * ttl)
        self.assert_valid(client, used)
        time.sleep(0.7 * ttl)
        self.assert_valid(client, used)
        time.sleep(0.6 * ttl)
        self.assertEqual(client.attempt("Range", unused, key=b"key"), INVALID_TOKEN)

    def test_tokens_work_everywhere_although_one_clock_is_fast(self):
        cluster = GrpcCluster(self.addCleanup, RAFTD, "--bcrypt-cost", "4")
        fast = cluster.members[0]
        FaultyMachine(fast).set_clock(360)  # more than the default TTL of 300 s
        cluster.start()
        clients = [cluster.client(member) for member in cluster.members]
        enable_auth(clients[1])
        tokens = [log_in(clients[1]), log_in(cluster.client(fast))]
        for client in reversed(clients):
            for token in tokens:
                self.assert_valid(client, token)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
