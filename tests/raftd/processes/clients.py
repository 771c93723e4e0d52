"""Clients that write down what they asked and what they were told, and watches that write down
each change."""

import json
import os
import random
import subprocess
import threading
import time

import grpc
from etcd3 import etcdrpc as rpc

# In what gRPC says of a request that has reached nobody.
SURELY_NOTHING_HAPPENED = "failed to connect"


def channel_to(member):
    """Through no proxy of the environment, and back soon when the member is."""
    # With retries, gRPC 1.51 can block a stream's read past its deadline when the member has died.
    return grpc.insecure_channel(member.client_url.removeprefix("http://"),
                                 options=[("grpc.enable_http_proxy", 0),
                                          ("grpc.enable_retries", 0),
                                          ("grpc.max_reconnect_backoff_ms", 200)])


class Client(threading.Thread):
    """Puts, reads, deletes and compares until it is told to end, at one member after another. Of
    each write it keeps the revision, too."""

    numbers = iter(range(1, 1 << 30))  # a client that was told nothing goes on as another one

    def __init__(self, cluster, seed, keys):
        super().__init__()
        self.cluster, self.keys = cluster, keys
        self.random = random.Random(seed)
        self.history = []  # as `raft check` reads it
        self.changes = {}  # what it was told it has written, by revision: key and value
        self.ends = False
        self.written = 0

    def run(self):
        while not self.ends:
            with channel_to(self.random.choice(self.cluster.members)) as channel:
                store, number = rpc.KVStub(channel), next(self.numbers)
                for _ in range(self.random.randint(20, 200)):
                    if self.ends or not self.ask(store, number):
                        break
                    time.sleep(self.random.uniform(0, 0.02))

    def ask(self, store, number):
        """One operation. False, if its outcome is unknown."""
        operation = {"client": number, "key": self.random.choice(self.keys), "return": None}
        request = self.random.choice([self.put, self.get, self.get, self.cas, self.delete])
        operation["call"] = time.monotonic_ns() // 1000
        try:
            request(store, operation)
            operation["return"] = time.monotonic_ns() // 1000
        except grpc.RpcError as error:
            if SURELY_NOTHING_HAPPENED in str(error.details()):
                time.sleep(0.05)
                return False
        self.history.append(operation)
        return operation["return"] is not None

    def value(self):
        """One that nobody else writes."""
        self.written += 1
        return f"{self.name}/{self.written}"

    def put(self, store, operation):
        """Writes a value."""
        key, value = operation["key"], self.value()
        operation |= {"op": "put", "value": value}
        answer = store.Put(rpc.PutRequest(key=key.encode(), value=value.encode()), timeout=3)
        self.changes[answer.header.revision] = key, value

    def get(self, store, operation):
        """Reads the latest value."""
        operation |= {"op": "get"}
        answer = store.Range(rpc.RangeRequest(key=operation["key"].encode()), timeout=3)
        operation["output"] = answer.kvs[0].value.decode() if answer.kvs else None

    def delete(self, store, operation):
        """Deletes the key, if it is there."""
        operation |= {"op": "del"}
        answer = store.DeleteRange(rpc.DeleteRangeRequest(key=operation["key"].encode()), timeout=3)
        operation["output"] = "ok" if answer.deleted else "nothing"
        if answer.deleted:
            self.changes[answer.header.revision] = operation["key"], None

    def cas(self, store, operation):
        """Replaces the value that it has just read, unless somebody was faster."""
        key, value = operation["key"], self.value()
        operation |= {"op": "get"}  # so far
        seen = store.Range(rpc.RangeRequest(key=key.encode(), serializable=True), timeout=3).kvs
        operation["call"] = time.monotonic_ns() // 1000
        operation |= {"op": "cas", "value": value,
                      "expect": seen[0].value.decode() if seen else "nothing"}
        condition = (rpc.Compare(target=rpc.Compare.VALUE, key=key.encode(), value=seen[0].value)
                     if seen else
                     rpc.Compare(target=rpc.Compare.CREATE, key=key.encode(), create_revision=0))
        put = rpc.RequestOp(request_put=rpc.PutRequest(key=key.encode(), value=value.encode()))
        answer = store.Txn(rpc.TxnRequest(compare=[condition], success=[put]), timeout=3)
        operation["output"] = answer.succeeded
        if answer.succeeded:
            self.changes[answer.header.revision] = key, value


def objections(raft, clients, folder):
    """What `raft check` says against what these have seen; nothing, if it is linearizable."""
    file = os.path.join(folder, "history.jsonl")
    with open(file, "w", encoding="utf-8") as lines:
        for client in clients:
            lines.writelines(json.dumps(operation) + "\n" for operation in client.history
                             if operation["return"] or operation["op"] != "get")
    done = subprocess.run([raft, "check", file], capture_output=True, encoding="utf-8",
                          timeout=120, check=False)
    return [done.stdout + done.stderr] if done.returncode else []


class Tenant(threading.Thread):
    """Has a key for as long as its lease lives, and renews that in time, mostly. A lease may end
    late, but never before its time."""

    ttl = 2  # seconds

    def __init__(self, cluster, seed):
        super().__init__()
        self.cluster = cluster
        self.random = random.Random(seed)
        self.renewals = 0
        self.wrong = []
        self.ends = False

    def run(self):
        while not self.ends:
            with channel_to(self.random.choice(self.cluster.members)) as channel:
                try:
                    self.live(rpc.LeaseStub(channel), rpc.KVStub(channel))
                except grpc.RpcError:
                    time.sleep(0.05)

    def live(self, leases, store):
        """With one lease, until it has ended."""
        renewed = time.monotonic()
        lease = leases.LeaseGrant(rpc.LeaseGrantRequest(TTL=self.ttl), timeout=3).ID
        key = b"tenant/%d" % lease  # a put that was given up may still come, with an older lease
        store.Put(rpc.PutRequest(key=key, lease=lease), timeout=3)
        lives = True
        while lives and not self.ends:
            time.sleep(self.ttl * 1.2 * self.random.random())
            asked = time.monotonic()
            (answer,) = leases.LeaseKeepAlive(iter([rpc.LeaseKeepAliveRequest(ID=lease)]),
                                              timeout=3)
            lives = answer.TTL > 0
            if lives:
                renewed = asked
                self.renewals += 1
            found = store.Range(rpc.RangeRequest(key=key), timeout=3).count
            lived = time.monotonic() - renewed
            if (not lives or not found) and lived < self.ttl:
                self.wrong.append(f"a lease of {self.ttl} s has ended after {lived:.3f} s")


class Watcher(threading.Thread):
    """Is told of each change from the first one on. Whenever its member sends it away, it goes on
    at another one where it was."""

    def __init__(self, cluster, seed, stays_at=None):
        super().__init__()
        self.cluster, self.stays_at = cluster, stays_at
        self.random = random.Random(seed)
        self.told = []  # revision, key, value or none
        self.connections = 0
        self.call = None
        self.ends = False

    def run(self):
        while not self.ends:
            member = self.stays_at or self.random.choice(self.cluster.members)
            with channel_to(member) as channel:
                start = self.told[-1][0] + 1 if self.told else 1
                wanted = rpc.WatchRequest(create_request=rpc.WatchCreateRequest(
                    key=b"\0", range_end=b"\0", start_revision=start))
                self.call = rpc.WatchStub(channel).Watch(
                    iter([wanted]), metadata=[("hasleader", "true")])
                self.connections += 1
                try:
                    self.listen()
                except grpc.RpcError:
                    time.sleep(0.05)

    def listen(self):
        """Writes down what it is told."""
        for response in self.call:
            for event in response.events:
                value = None if event.type else event.kv.value.decode()
                self.told.append((event.kv.mod_revision, event.kv.key.decode(), value))

    def stop(self):
        """It has heard enough."""
        self.ends = True
        while self.is_alive():  # it may be about to call once more
            if self.call:
                self.call.cancel()
            self.join(0.1)
