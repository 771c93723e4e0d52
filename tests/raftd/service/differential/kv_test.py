"""The KV service."""

import re
import subprocess

from grpc_client import Error, prefix

from . import differences
from .comparison import Comparison, outcome
from .random_requests import RandomRequests
from .side import LEADER


def put(key, **fields):
    return {"request_put": {"key": key, **fields}}


def keeps_ties_in_order(etcd):
    """etcd's sort is unstable. Since Go 1.19, it happens to be stable for this few keys."""
    version = subprocess.check_output([etcd, "--version"], encoding="utf-8")
    return int(re.search(r"Go Version: go1\.(\d+)", version)[1]) >= 19


class KeyValue(Comparison):
    def test_random_requests(self):
        requests = RandomRequests(self.random, self.revision(), self.settings.one_member,
                                  allow_ties=keeps_ties_in_order(self.settings.etcd))
        failures = 0
        for number in range(self.settings.requests):
            at, (method, fields) = self.random.choice(self.members), requests.request()
            raftd, etcd = self.results(at, method, **fields)
            if isinstance(etcd, Error):
                failures += 1
                if method == "Txn" and {outcome(raftd), etcd} <= differences.SEVERAL_FAULTS.errors:
                    continue
            else:
                requests.revision = etcd["header"]["revision"]
            self.assert_same(raftd, etcd, f"request {number}, {method} at {at}: {fields}")
        self.assertLess(failures, self.settings.requests / 2, "too few requests were valid")

    def test_invalid_requests(self):
        many = [put(b"many/%d" % number) for number in range(129)]
        for at in self.members:
            for method in ("Range", "Put", "DeleteRange"):
                self.fails("key is not provided", at, method)
            self.fails("key is not provided", at, "Txn", compare=[{}])
            self.fails("key not found", at, "Put", key=b"missing", ignore_value=True)
            self.fails("value is provided", at, "Put", key=b"k", value=b"v", ignore_value=True)
            self.fails("lease is provided", at, "Put", key=b"k", lease=1, ignore_lease=True)
            self.fails("lease not found", at, "Put", key=b"k", lease=404)
            self.fails("duplicate key", at, "Txn", success=[put(b"k"), put(b"k")])
            self.fails("too many operations", at, "Txn", success=many)
            self.fails("too many operations", at, "Txn",
                       success=[*many[:64], {"request_txn": {"success": many[64:128]}}])
            self.succeeds(at, "Txn", success=many[:128])
            self.succeeds(at, "DeleteRange", **prefix(b"many/"))

    def test_transactions_with_one_invalid_operation(self):
        revision = self.succeeds(LEADER, "Put", key=b"k")["header"]["revision"]
        self.succeeds(LEADER, "Compact", revision=revision)
        for at in self.members:
            for text, operation in (
                    ("key not found", put(b"missing", ignore_value=True)),
                    ("lease not found", put(b"k", lease=404)),
                    ("future revision", {"request_range": {"key": b"k", "revision": revision + 1}}),
                    ("compacted", {"request_range": {"key": b"k", "revision": revision - 1}})):
                for wrapped in (operation, {"request_txn": {"success": [operation]}}):
                    self.fails(text, at, "Txn", success=[wrapped])
                    self.succeeds(at, "Txn", failure=[wrapped])

    def test_a_failing_range_cancels_the_writes_of_its_transaction_at_every_member(self):
        # etcd does not get this request, because its members would diverge.
        revision = self.revision()
        future = {"request_range": {"key": b"k", "revision": revision + 100}}
        for at in self.members:
            self.assertEqual(self.raftd.result(at, "Txn", success=[put(b"k"), future]),
                             differences.FAILING_RANGE.raftd)
        for at in self.members:
            self.assertEqual(self.succeeds(at, "Range", key=b"k")["header"]["revision"], revision)

    def test_an_empty_operation_in_a_transaction(self):
        for at in self.members:
            self.fails("key not found", at, "Txn", success=[{}])
            self.fails("key not found", at, "Txn", failure=[{"request_txn": {"success": [{}]}}])

    def test_unknown_comparisons(self):
        for fields in ({"result": 9}, {"result": -1}, {"target": 9}):
            txn = {"compare": [{"key": b"k", **fields}]}
            self.differs(differences.UNKNOWN_COMPARISON, LEADER, "Txn", **txn)
            self.differs(differences.UNKNOWN_COMPARISON, LEADER, "Txn",
                         failure=[put(b"k"), {"request_txn": txn}])

    def test_the_request_size_limit(self):
        limit = 3 << 19
        at = self.members[-1]
        self.fails("request is too large", at, "Put", key=b"large", value=bytes(limit))
        self.succeeds(at, "Put", key=b"large", value=bytes(limit - 1000))
        self.succeeds(at, "DeleteRange", key=b"large")

    def test_compaction(self):
        for at in self.members:
            for value in (b"1", b"2"):
                revision = self.succeeds(at, "Put", key=b"k", value=value)["header"]["revision"]
            self.fails("future revision", at, "Compact", revision=revision + 1)
            self.fails("future revision", at, "Range", key=b"k", revision=revision + 1)
            self.succeeds(at, "Compact", revision=revision, physical=True)
            for old in (revision, revision - 1, 0, -1):
                self.fails("has been compacted", at, "Compact", revision=old)
            self.fails("has been compacted", at, "Range", key=b"k", revision=revision - 1)
            self.succeeds(at, "Range", key=b"k", revision=revision)
            self.succeeds(at, "Range", key=b"k", revision=-1)

    def test_unknown_sort_options(self):
        for at in self.members:
            # etcd 3.4 has no sorter for an unknown target, so only raftd gets one.
            for order in (9, -1):
                fields = {"key": b"k", "sort_order": order}
                self.differs(differences.UNKNOWN_SORT_OPTION, at, "Range", **fields)
                self.differs(differences.UNKNOWN_SORT_OPTION, at, "Txn",
                             failure=[put(b"k"), {"request_range": fields}])
            self.assertEqual(self.raftd.result(at, "Range", key=b"k", sort_target=9),
                             differences.UNKNOWN_SORT_OPTION.raftd)

    def test_a_limit_with_a_sort_target_and_no_sort_order(self):
        for key, value in ((b"sort/a", b"3"), (b"sort/b", b"2"), (b"sort/c", b"1")):
            self.succeeds(LEADER, "Put", key=key, value=value)
        results = self.results(LEADER, "Range", **prefix(b"sort/"), sort_target="VALUE", limit=1)
        self.assert_differs(differences.SORT_BEFORE_LIMIT,
                            *(result["kvs"][0]["key"] for result in results))

    def test_a_put_and_a_delete_of_one_key_in_a_transaction(self):
        # The branch is not taken, so the stores stay equal.
        unbounded = {"request_delete_range": {"key": b"a", "range_end": b"\0"}}
        nested = [{"request_txn": {"success": [operation]}}
                  for operation in (put(b"k"), {"request_delete_range": {"key": b"k"}})]
        for branch in ([put(b"k"), unbounded], nested):
            results = self.results(LEADER, "Txn", failure=branch)
            self.assert_differs(differences.PUT_AND_DELETE, *map(outcome, results))
