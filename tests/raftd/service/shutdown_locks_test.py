#!/usr/bin/python3
"""A client that renews its lease at a stopping member keeps its lock, whatever other clients do.

    shutdown_locks_test.py RAFTD [TEST]

Each test prints the longest time between two renewals.
"""

import contextlib
import itertools
import resource
import signal
import socket
import sys
import time
import unittest
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

from cluster import PATIENCE, b64
from grpc_cluster import GrpcCluster
from http2_client import GRPC, Http2Client, Response
from light_client import DATA, HEADERS, field, said
from shutdown_test import CREATE_WATCH, GO_AGENT, open_windows, skip_to
from single_member import MEBIBYTE, RAFTD, post, read_until

LEASE = 7
RENEWAL = said(bytes([1 << 3, LEASE]))
MANY_CONNECTIONS = 5000
MAX_FILES = resource.getrlimit(resource.RLIMIT_NOFILE)[1]


class LockHolder(unittest.TestCase):
    """The member that stops is a follower, because a new leader would extend every lease."""

    def setUp(self) -> None:
        cluster = GrpcCluster(self.addCleanup, RAFTD, "--election-timeout", "1000").start()
        self.leader = cluster.client(cluster.leader())
        self.follower = cluster.followers()[0]
        self.holder = Http2Client(self.connect())
        self.renew()  # gRPC's oldest connection is the last to get a GOAWAY

    def connect(self) -> socket.socket:
        """A new connection to the follower's client port."""
        port = int(self.follower.client_url.rpartition(":")[2])
        return self.enterContext(socket.create_connection(("127.0.0.1", port), PATIENCE))

    def grpc_watcher(self) -> Http2Client:
        """A client that has created a watch, and reads no further."""
        client = Http2Client(self.connect())
        client.send("POST", "/etcdserverpb.Watch/Watch", GRPC, CREATE_WATCH, GO_AGENT, ends=False)
        skip_to(client, DATA)
        return client

    def write_large_event(self) -> None:
        """It exceeds both a socket's receive buffer and HTTP/2's initial window."""
        self.leader.call("Put", key=b"key", value=bytes(MEBIBYTE))

    def renew(self) -> Response | None:
        """One renewal at the follower."""
        self.holder.send("POST", "/etcdserverpb.Lease/LeaseKeepAlive", GRPC, RENEWAL, GO_AGENT)
        return self.holder.receive()

    def renewal_times(self) -> Iterator[float]:
        """Renews at the follower until its connection ends, and then once at the leader."""
        yield time.monotonic()
        with contextlib.suppress(ConnectionError):
            while (response := self.renew()) is not None:
                if response.body:
                    yield time.monotonic()
                time.sleep(0.02)
        with self.leader.stream("LeaseKeepAlive") as stream:
            stream.send(ID=LEASE)
            stream.receive()
        yield time.monotonic()

    def assert_lock_survives_stop(self, meanwhile: Callable[[], None] = lambda: None) -> None:
        """Calls `meanwhile` right after SIGTERM."""
        self.assertEqual(self.leader.call("LeaseGrant", ID=LEASE, TTL=2).TTL, 2)
        key = self.leader.call("Lock", name=b"lock", lease=LEASE).key
        with ThreadPoolExecutor(1) as pool:
            renewals = pool.submit(list, self.renewal_times())
            self.follower.process.send_signal(signal.SIGTERM)
            meanwhile()
        pause = max(after - before for before, after in itertools.pairwise(renewals.result()))
        print(f"{pause:.2f} s", end=" ", flush=True)
        self.assertEqual(self.leader.call("Range", key=key).count, 1, "the lock was lost")
        self.assertEqual(self.follower.ended(), 0)

    def test_with_a_slow_http_watcher(self) -> None:
        watcher = self.connect()
        watcher.sendall(post("/v3/watch", {"create_request": {"key": b64("key")}}))
        read_until(watcher, b"created")
        self.write_large_event()
        self.assert_lock_survives_stop()

    def test_with_slow_grpc_watchers(self) -> None:
        self.grpc_watcher()  # blocked by flow control
        open_windows(self.grpc_watcher())  # blocked by its socket
        self.write_large_event()
        self.assert_lock_survives_stop()

    def test_with_a_watcher_that_falls_behind_during_the_stop(self) -> None:
        self.write_large_event()
        open_windows(self.grpc_watcher())
        # This response keeps the stop going until the watcher has fallen behind.
        reader = Http2Client(self.connect())
        reader.send("POST", "/etcdserverpb.KV/Range", GRPC, said(field(1, b"key")), GO_AGENT)
        open_windows(reader)
        skip_to(reader, HEADERS)

        def fall_behind() -> None:
            time.sleep(0.3)
            self.write_large_event()
            time.sleep(0.1)
            reader.connection.close()

        self.assert_lock_survives_stop(fall_behind)

    @unittest.skipIf(MAX_FILES < 2 * MANY_CONNECTIONS, "the limit on open files is too low")
    def test_with_many_connections(self) -> None:
        resource.setrlimit(resource.RLIMIT_NOFILE, (2 * MANY_CONNECTIONS, MAX_FILES))
        for _ in range(MANY_CONNECTIONS // 100):
            clients = [Http2Client(self.connect()) for _ in range(100)]
            for client in clients:
                client.send("POST", "/etcdserverpb.Maintenance/Status", GRPC, said(b""), GO_AGENT)
            for client in clients:
                self.assertTrue(client.receive())
        self.assert_lock_survives_stop()


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
