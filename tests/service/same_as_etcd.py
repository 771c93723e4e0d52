#!/usr/bin/python3
"""A member of ours and one of etcd's are asked the same: thousands of requests that nobody would
think of, drawn from a seed. What they answer must be the same, to the letter, but for who answers.

What is not asked, since etcd 3.4 is less exact there than this store:
- to put a key in a transaction and delete a range with it that has no end, or in another branch of
  the same transaction. We always refuse that, and etcd often;
- for the first few by some other order than that of the keys, without saying which way. etcd takes
  the first few keys, and puts only those in order.

    same_as_etcd.py RAFTD [ETCD] [REQUESTS] [SEED]
"""

import os
import random
import shutil
import signal
import sys
import tempfile

from cluster import Cluster, Etcd, find_etcd

try:
    import grpc
    from etcd3 import etcdrpc as rpc
except ImportError:
    print("skipped: python3-etcd3 is not installed")
    sys.exit(77)


class Requests:
    """Draws one after the other."""

    def __init__(self, seed):
        self.random = random.Random(seed)
        self.revision = 1  # about that of the stores

    def maybe(self, value, chance=0.2):
        """That, or what a field is without anything being said."""
        return value if self.random.random() < chance else type(value)()

    def key(self):
        """One of few, so that they meet."""
        return self.random.choice([b"", b"\0", b"a", b"a", b"aa", b"ab", b"b", b"b\0", b"\xff"])

    def range(self):
        """A key, and mostly no end."""
        end = self.random.choice([b"", b"", b"\0", self.key(), b"c"])
        return {"key": self.key(), "range_end": end}

    def number(self):
        """Near a revision of the store, or nowhere."""
        return self.random.choice([0, 1, self.revision, self.revision + 1, 1 << 40,
                                   self.random.randint(1, self.revision)])

    def get(self):
        """With any of its options."""
        order = self.random.choice([0, 0, 1, 2])
        return rpc.RangeRequest(
            **self.range(), limit=self.maybe(self.random.choice([-1, 1, 2, 3])),
            revision=self.maybe(self.number(), 0.1), sort_order=order,
            sort_target=self.random.choice([0, 1, 2, 3, 4]) if order else 0,
            serializable=self.maybe(True), keys_only=self.maybe(True),
            count_only=self.maybe(True, 0.1),
            min_mod_revision=self.maybe(self.number(), 0.1),
            max_mod_revision=self.maybe(self.number(), 0.1),
            min_create_revision=self.maybe(self.number(), 0.1),
            max_create_revision=self.maybe(self.number(), 0.1))

    def put(self):
        """With any of its options."""
        return rpc.PutRequest(
            key=self.key(), value=self.maybe(b"%d" % self.random.randint(0, 9), 0.9),
            lease=self.maybe(self.random.randint(1, 5)), prev_kv=self.maybe(True),
            ignore_value=self.maybe(True, 0.1), ignore_lease=self.maybe(True, 0.1))

    def delete(self):
        """Of a key or a range."""
        return rpc.DeleteRangeRequest(**self.range(), prev_kv=self.maybe(True))

    def compare(self):
        """A condition that may hold."""
        target = self.random.choice([
            {"target": rpc.Compare.VERSION, "version": self.random.randint(0, 3)},
            {"target": rpc.Compare.CREATE, "create_revision": self.number()},
            {"target": rpc.Compare.MOD, "mod_revision": self.number()},
            {"target": rpc.Compare.VALUE, "value": b"%d" % self.random.randint(0, 9)},
            {"target": rpc.Compare.VERSION}])
        return rpc.Compare(key=self.key(), result=self.random.choice([0, 1, 2, 3]), **target)

    def operation(self, depth):
        """One of a transaction, which may be another one."""
        kind = self.random.choice(["range", "put", "put", "delete_range", "txn"])
        if kind == "txn" and depth < 2:
            return rpc.RequestOp(request_txn=self.txn(depth + 1))
        if kind == "delete_range" and depth == 0:
            request = self.delete()
            if request.range_end != b"\0":
                return rpc.RequestOp(request_delete_range=request)
        if kind == "put":
            return rpc.RequestOp(request_put=self.put())
        return rpc.RequestOp(request_range=self.get())

    def txn(self, depth=0):
        """Of few operations, as most others would be refused."""
        def some(draw, counts):
            return [draw() for _ in range(self.random.choice(counts))]

        def operation():
            return self.operation(depth)
        return rpc.TxnRequest(compare=some(self.compare, [0, 1, 2]),
                              success=some(operation, [0, 1, 1, 2, 3]),
                              failure=some(operation, [0, 1, 1, 2, 3]))

    def grant(self):
        """Of a lease with one of few ids. It does not end meanwhile."""
        return rpc.LeaseGrantRequest(ID=self.random.randint(1, 5),
                                     TTL=self.random.choice([600, 1000, 1 << 40]))

    def one(self):
        """The method and the request."""
        return self.random.choices([
            ("KV/Range", self.get), ("KV/Put", self.put), ("KV/DeleteRange", self.delete),
            ("KV/Txn", self.txn), ("Lease/LeaseGrant", self.grant),
            ("Lease/LeaseRevoke", lambda: rpc.LeaseRevokeRequest(ID=self.random.randint(1, 5))),
            ("Lease/LeaseLeases", rpc.LeaseLeasesRequest),
            ("KV/Compact", lambda: rpc.CompactionRequest(revision=self.number() or 1))],
            [10, 10, 3, 10, 1, 1, 0.3, 0.2])[0]


def answer_of(channel, method, request):
    """What it says, without who says it."""
    kind = getattr(rpc, type(request).__name__.replace("Request", "Response"))
    call = channel.unary_unary("/etcdserverpb." + method, type(request).SerializeToString,
                               kind.FromString)
    try:
        answer = call(request, timeout=10)
    except grpc.RpcError as error:
        return error.code(), error.details()
    strip(answer)
    return answer


def strip(answer):
    """Leaves only the revision of its header, and of those within. A transaction in another one has
    none in etcd."""
    revision = answer.header.revision
    answer.ClearField("header")
    answer.header.revision = revision
    if isinstance(answer, rpc.LeaseLeasesResponse):
        answer.leases.sort(key=lambda lease: lease.ID)
    for response in getattr(answer, "responses", ()):
        inner = getattr(response, response.WhichOneof("response"))
        strip(inner)
        if isinstance(inner, rpc.TxnResponse):
            inner.ClearField("header")


def main(raftd, etcd=None, count=3000, seed=1):
    """The exit code."""
    etcd = etcd or find_etcd() or "etcd"
    if not shutil.which(etcd):
        print(f"skipped: {etcd} was not found (./learn test downloads the package etcd-server)")
        return 77
    folders = [tempfile.mkdtemp() for _ in range(2)]
    clusters = [Cluster(os.path.abspath(raftd), folders[0], size=1),
                Etcd(shutil.which(etcd), folders[1], size=1)]
    requests, wrong, refused = Requests(int(seed)), 0, 0
    try:
        for cluster in clusters:
            cluster.start()
            cluster.leader()
        channels = [grpc.insecure_channel(cluster.endpoints().removeprefix("http://"),
                                          options=[("grpc.enable_http_proxy", 0)])
                    for cluster in clusters]
        for _ in range(int(count)):
            method, draw = requests.one()
            request = draw()
            ours, theirs = (answer_of(channel, method, request) for channel in channels)
            if isinstance(theirs, tuple):
                refused += 1
            else:
                requests.revision = theirs.header.revision
            # A transaction may be wrong in two ways, and either may be told.
            both_refuse = isinstance(ours, tuple) and isinstance(theirs, tuple)
            if ours != theirs and not (both_refuse and method == "KV/Txn"):
                wrong += 1
                print(f"---- {method}\n{request}---- ours\n{ours}\n---- etcd's\n{theirs}")
            if wrong == 5:
                break
    finally:
        for cluster in clusters:
            cluster.stop(signal.SIGKILL)
        for folder in folders:
            shutil.rmtree(folder)
    print(f"{count} requests, {refused} of them refused: {wrong} answers are different")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
