"""The base class of the differential tests, which share one cluster of raftd and one of etcd."""

import contextlib
import random
import unittest

from cluster import Cluster, Etcd
from grpc_client import Error

from .differences import COMPLETE_HEADERS, OK
from .side import FOLLOWER, LEADER, LEARNER, OTHER_FOLLOWER, Side

WRITES = {"Put", "DeleteRange", "Compact", "LeaseGrant", "LeaseRevoke"}


def outcome(result):
    """The error, or OK."""
    return result if isinstance(result, Error) else OK


def may_be_stale(method, fields):
    if method == "Range":
        return fields.get("serializable", False)
    if method == "Txn":
        return all(operation.get("request_range", {}).get("serializable")
                   for operation in (*fields.get("success", ()), *fields.get("failure", ())))
    return method not in WRITES


def drop_nested_txn_headers(txn):
    """etcd leaves them empty: see COMPLETE_HEADERS."""
    for response in txn.get("responses", []):
        if nested := response.get("response_txn"):
            del nested["header"]
            drop_nested_txn_headers(nested)


class Comparison(unittest.TestCase):
    settings = None  # the command line of same_as_etcd.py
    clusters = contextlib.ExitStack()
    raftd = etcd = etcd_version = None
    maxDiff = None

    @staticmethod
    def start_clusters():
        settings, cleanup = Comparison.settings, Comparison.clusters.callback
        size = 1 if settings.one_member else 3
        sides = (Side(cleanup, settings.raftd, Cluster, size),
                 Side(cleanup, settings.etcd, Etcd, size))
        for side in sides:
            side.wait_until_ready()
        if size > 1:
            for side in sides:
                side.add_learner(LEARNER)
        Comparison.raftd, Comparison.etcd = sides
        version = Comparison.etcd.call(LEADER, "Status").version
        Comparison.etcd_version = tuple(int(part) for part in version.split(".")[:3])

    @staticmethod
    def stop_clusters():
        """The next test starts new ones."""
        Comparison.raftd = Comparison.etcd = None
        Comparison.clusters.close()

    def setUp(self):
        if Comparison.raftd is None:
            self.start_clusters()
        self.sides = (self.raftd, self.etcd)
        self.members = ([LEADER] if self.settings.one_member
                        else [LEADER, FOLLOWER, OTHER_FOLLOWER, LEARNER])
        self.random = random.Random(self.settings.seed)
        if len({side.call(LEADER, "Range", key=b"k").header.revision for side in self.sides}) > 1:
            self.stop_clusters()  # an earlier test failed and left the stores unequal
            self.setUp()

    def targets(self, at):
        """Each side with its member. A follower stands in for etcd's limited learner."""
        return (self.raftd, at), (self.etcd, FOLLOWER if at == LEARNER else at)

    def results(self, at, method, **fields):
        """The results of raftd and of etcd, from members that have applied all earlier writes."""
        results = []
        for side, member in self.targets(at):
            if not self.settings.one_member and may_be_stale(method, fields):
                # etcd's leader answers for leases and membership from what it has applied.
                for name in {member, LEADER}:
                    side.catch_up(name)
            results.append(side.result(member, method, **fields))
        if method in COMPLETE_HEADERS.methods and not isinstance(results[1], Error):
            results[1]["header"] = self.complete_header() | results[1].get("header", {})
        for result in results:
            if method == "Txn" and not isinstance(result, Error):
                drop_nested_txn_headers(result)
        return results

    def complete_header(self):
        self.etcd.catch_up(LEADER)
        return self.etcd.result(LEADER, "Status")["header"]

    def revision(self):
        return self.complete_header()["revision"]

    def same(self, at, method, **fields):
        """Asserts that both return the same result, and returns it."""
        raftd, etcd = self.results(at, method, **fields)
        self.assert_same(raftd, etcd, f"{method} at {at}: {fields}")
        return etcd

    def succeeds(self, at, method, **fields):
        result = self.same(at, method, **fields)
        self.assertEqual(outcome(result), OK)
        return result

    def fails(self, text, at, method, **fields):
        """`text` guards against a request that fails on both sides for an unintended reason."""
        result = self.same(at, method, **fields)
        self.assertIsInstance(result, Error)
        self.assertIn(text, result.message)

    def assert_same(self, raftd, etcd, context=""):
        self.assertEqual(raftd, etcd, f"(- raftd, + etcd) {context:.2000}")

    def assert_differs(self, difference, raftd, etcd):
        self.assertEqual(raftd, difference.raftd, f"raftd: {difference.name}")
        if not (difference.etcd_changed and self.etcd_version > (3, 4, 23) and etcd == raftd):
            self.assertEqual(etcd, difference.etcd, f"etcd: {difference.name}")

    def differs(self, difference, at, method, **fields):
        self.assert_differs(difference, *map(outcome, self.results(at, method, **fields)))
