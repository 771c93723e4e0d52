#!/usr/bin/python3
"""What nobody should ask for, and clients and members that do not behave: a clear error, nothing
lost, and no memory without bound.

    bad_input_test.py RAFTD [TEST]
"""

import contextlib
import itertools
import os
import queue
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import unittest

from cluster import PATIENCE, Cluster, b64, begun_for, free_ports, wait_until
from faulty_machine import FaultyMachine
from light_client import Connection

try:
    import grpc
    from etcd3 import etcdrpc as rpc
except ImportError:
    print("skipped: python3-etcd3 is not installed")
    sys.exit(77)

RAFTD = os.path.abspath(sys.argv[1])
MEBIBYTE = 1 << 20


class WatchStream:
    """A stream of watches that reads only when it is asked to."""

    def __init__(self, channel):
        self.requests = queue.SimpleQueue()
        self.call = rpc.WatchStub(channel).Watch(iter(self.requests.get, None))

    def create(self, key, **more):
        """Asks for a watch."""
        self.requests.put(rpc.WatchRequest(
            create_request=rpc.WatchCreateRequest(key=key, **more)))

    def close(self):
        """Hangs up."""
        self.requests.put(None)
        self.call.cancel()


class BadInput(unittest.TestCase):
    """One member for all tests; each has keys of its own."""

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.cluster = Cluster(RAFTD, cls.folder, size=1)
        cls.addClassCleanup(cls.cluster.stop, signal.SIGKILL)
        cls.cluster.start()
        (cls.member,) = cls.cluster.members
        cls.cluster.leader()

    def setUp(self):
        self.channel = self.connect(self.member.client_url)
        self.store = rpc.KVStub(self.channel)

    def connect(self, url):
        """A connection of its own."""
        channel = grpc.insecure_channel(url.removeprefix("http://"), options=[
            ("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1),
            ("grpc.max_receive_message_length", -1)])
        self.addCleanup(channel.close)
        return channel

    def refused(self, call, request):
        """The code and the words with which it is."""
        with self.assertRaises(grpc.RpcError) as error:
            call(request, timeout=PATIENCE)
        return error.exception.code(), error.exception.details()

    def put(self, key, value=b""):
        """Writes, and returns the revision."""
        return self.store.Put(rpc.PutRequest(key=key, value=value),
                              timeout=PATIENCE).header.revision

    def memory(self):
        """What the member has, in bytes."""
        with open(f"/proc/{self.member.process.pid}/statm", encoding="ascii") as numbers:
            return int(numbers.read().split()[1]) * os.sysconf("SC_PAGESIZE")

    def still_serves(self):
        """Fails unless it does."""
        self.put(b"serves")
        self.assertIsNone(self.member.process.poll())

    def test_a_request_has_at_most_a_mebibyte_and_a_half(self):
        self.put(b"large", b"x" * (MEBIBYTE + MEBIBYTE // 4))
        self.assertEqual(
            self.refused(self.store.Put, rpc.PutRequest(key=b"large", value=b"x" * 1_600_000)),
            (grpc.StatusCode.INVALID_ARGUMENT, "etcdserver: request is too large"))
        code, _ = self.refused(self.store.Put, rpc.PutRequest(key=b"l", value=b"x" * 9 * MEBIBYTE))
        self.assertEqual(code, grpc.StatusCode.RESOURCE_EXHAUSTED)
        self.still_serves()

    def test_a_transaction_has_at_most_128_operations(self):
        def puts(count):
            return [rpc.RequestOp(request_put=rpc.PutRequest(key=b"txn/%d" % i))
                    for i in range(count)]
        self.assertEqual(len(self.store.Txn(rpc.TxnRequest(success=puts(128))).responses), 128)
        words = "etcdserver: too many operations in txn request"
        for request in ({"success": puts(129)}, {"failure": puts(129)},
                        {"compare": [rpc.Compare(key=b"a")] * 129}):
            self.assertEqual(self.refused(self.store.Txn, rpc.TxnRequest(**request)),
                             (grpc.StatusCode.INVALID_ARGUMENT, words))

    def test_keys_may_be_huge_and_not_empty(self):
        key = b"k" * MEBIBYTE
        self.put(key, b"1")
        self.assertEqual(self.store.Range(rpc.RangeRequest(key=key)).kvs[0].value, b"1")
        self.store.DeleteRange(rpc.DeleteRangeRequest(key=key))
        for call, request in ((self.store.Put, rpc.PutRequest(value=b"1")),
                              (self.store.Range, rpc.RangeRequest()),
                              (self.store.DeleteRange, rpc.DeleteRangeRequest())):
            self.assertEqual(self.refused(call, request), (grpc.StatusCode.INVALID_ARGUMENT,
                                                           "etcdserver: key is not provided"))

    def test_an_inverted_range_is_empty(self):
        self.put(b"inverted")
        self.assertEqual(self.store.Range(rpc.RangeRequest(key=b"j", range_end=b"i")).count, 0)
        self.assertEqual(
            self.store.DeleteRange(rpc.DeleteRangeRequest(key=b"j", range_end=b"i")).deleted, 0)
        stream = WatchStream(self.channel)
        self.addCleanup(stream.close)
        stream.create(b"j", range_end=b"i")
        self.assertTrue(next(stream.call).canceled)

    def test_what_is_forgotten_and_what_is_to_come_cannot_be_read(self):
        revision = self.put(b"past")
        self.put(b"past")
        self.store.Compact(rpc.CompactionRequest(revision=revision + 1))
        for asked, words in ((revision, "required revision has been compacted"),
                             (revision + 1000, "required revision is a future revision")):
            for call, request in (
                    (self.store.Range, rpc.RangeRequest(key=b"past", revision=asked)),
                    (self.store.Compact, rpc.CompactionRequest(revision=asked)),
                    (self.store.Txn, rpc.TxnRequest(success=[rpc.RequestOp(
                        request_range=rpc.RangeRequest(key=b"past", revision=asked))]))):
                self.assertEqual(self.refused(call, request),
                                 (grpc.StatusCode.OUT_OF_RANGE, "etcdserver: mvcc: " + words))

    def test_ten_thousand_watches_share_a_stream(self):
        stream = WatchStream(self.channel)
        self.addCleanup(stream.close)
        for _ in range(10_000):
            stream.create(b"popular")
        self.assertEqual([next(stream.call).watch_id for _ in range(10_000)], list(range(10_000)))
        revision = self.put(b"popular")
        told = [next(stream.call) for _ in range(10_000)]
        self.assertEqual({response.events[0].kv.mod_revision for response in told}, {revision})
        self.assertEqual(len({response.watch_id for response in told}), 10_000)
        self.still_serves()

    def test_a_watch_that_is_not_read_costs_no_memory(self):
        stream = WatchStream(self.connect(self.member.client_url))
        self.addCleanup(stream.close)
        first = self.put(b"unread")
        for _ in range(50):
            stream.create(b"unread", start_revision=first)
        before = self.memory()
        for _ in range(50):  # each watch would have 25 MB to tell
            self.put(b"unread", b"x" * (MEBIBYTE // 2))
        self.assertLess(self.memory() - before, 200 * MEBIBYTE)
        told = {}
        while len(told) < 50 or min(told.values()) < first + 50:
            response = next(stream.call)
            for event in response.events:
                last = told.get(response.watch_id, first - 1)
                self.assertGreater(event.kv.mod_revision, last)
                told[response.watch_id] = event.kv.mod_revision
        self.still_serves()

    def test_who_asks_and_does_not_read_is_not_heard_for_ever(self):
        refused = rpc.WatchRequest(create_request=rpc.WatchCreateRequest(key=b"b", range_end=b"a"))
        client = Connection(self.member.client_url, "/etcdserverpb.Watch/Watch",
                            refused.SerializeToString(), reads=1)
        self.addCleanup(client.socket.close)
        before = self.memory()
        client.ask_again_and_again(500_000)
        self.assertLess(self.memory() - before, 10 * MEBIBYTE)
        self.still_serves()

    def test_nonsense_at_the_peers_port_changes_nothing(self):
        chance = random.Random(1)
        port = int(self.member.peer_url.rsplit(":", 1)[1])
        for beginning in (b"", b"GET / HTTP/1.1\r\n\r\n", b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"):
            with contextlib.closing(socket.create_connection(("127.0.0.1", port))) as peer:
                with contextlib.suppress(ConnectionError):
                    peer.sendall(beginning + chance.randbytes(100_000))
        self.still_serves()

    def test_a_directory_belongs_to_one_member(self):
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        cluster = Cluster(RAFTD, folder)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        cluster.start()
        cluster.leader()
        cluster.etcdctl("put", "kept", "1")
        cluster.stop()
        first, second, _ = cluster.members
        done = subprocess.run([*second.command, "--data-dir", f"{first.name}.raft"], cwd=folder,
                              capture_output=True, encoding="utf-8", timeout=PATIENCE, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertIn("a.raft", done.stderr)
        cluster.start()
        cluster.leader()
        self.assertEqual(cluster.etcdctl("get", "kept"), "kept\n1")

    def test_a_port_and_a_directory_in_use_are_named(self):
        def second(**taken):
            client, peer, http = free_ports(3)
            urls = {"--listen-client-urls": f"http://127.0.0.1:{client}",
                    "--listen-peer-urls": f"http://127.0.0.1:{peer}",
                    "--listen-client-http-urls": f"http://127.0.0.1:{http}",
                    "--data-dir": tempfile.mkdtemp(dir=self.folder), **taken}
            done = subprocess.run(
                [RAFTD, "--name", self.member.name, *itertools.chain(*urls.items())],
                cwd=self.folder, capture_output=True, encoding="utf-8", timeout=PATIENCE,
                check=False)
            self.assertEqual(done.returncode, 1)
            return done.stderr
        for option, url in (("--listen-client-urls", self.member.client_url),
                            ("--listen-peer-urls", self.member.peer_url),
                            ("--listen-client-http-urls", self.member.http_url)):
            said = second(**{option: url})
            self.assertIn(f"cannot listen on {url.removeprefix('http://')}", said)
            self.assertIn("Address already in use", said)
            self.assertNotIn("uses the directory", said)
        said = second(**{"--trace": self.member.log_file()})
        self.assertIn("cannot write the trace", said)
        self.assertNotIn("uses the directory", said)
        self.assertIn("another process uses the directory",
                      second(**{"--data-dir": f"{self.member.name}.raft"}))
        self.still_serves()

    def test_a_directory_of_another_version_or_with_a_damaged_file_is_left_alone(self):
        cluster = begun_for(self, RAFTD, size=2)  # a member without peers records no starts
        member = cluster.members[0]
        cluster.etcdctl("put", "kept", "1")
        member.stop()

        def flip(name):  # in a segment, this is where the version stands
            with open(os.path.join(cluster.folder, "a.raft", name), "r+b") as file:
                os.pwrite(file.fileno(), bytes([file.read(9)[8] ^ 64]), 8)
        for name, words in (("log/0000000000000001.wal", "this program knows version"),
                            ("identity", "'identity' is corrupt"),
                            ("incarnations", "'incarnations' is corrupt"),
                            ("starts", "'starts' is corrupt")):
            flip(name)
            member.start()
            self.assertEqual(member.ended(), 1)
            self.assertIn(words, member.log())
            flip(name)
        member.start()
        cluster.leader()
        self.assertEqual(cluster.etcdctl("get", "kept"), "kept\n1")

    def on_a_faulty_machine(self):
        """A member of its own, and the machine."""
        cluster = Cluster(RAFTD, tempfile.mkdtemp(dir=self.folder), size=1)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        (member,) = cluster.members
        machine = FaultyMachine(member)
        member.start()
        member.wait_until_it_says("elected leader")
        member.wait_until_it_says("serving HTTP")
        return member, machine

    def test_a_clock_that_jumps_neither_prolongs_a_lease_nor_ends_one(self):
        member, machine = self.on_a_faulty_machine()
        long = member.call("/v3/lease/grant", TTL=600)["ID"]
        for seconds_ahead in (3600, -3600):
            member.call("/v3/lease/grant", TTL=1)
            machine.set_clock(seconds_ahead)
            wait_until(lambda: member.call("/v3/lease/leases").get("leases") == [{"ID": long}])
        self.assertEqual(member.stop(), 0)
        self.assertLess(member.said_at("stopped"), member.said_at("elected leader"))

    def test_a_write_whose_sync_fails_is_not_acknowledged(self):
        member, machine = self.on_a_faulty_machine()
        member.call("/v3/kv/put", key=b64("before"))
        machine.fail_next_sync()
        with self.assertRaises((RuntimeError, OSError)):
            member.call("/v3/kv/put", key=b64("unsure"))
        self.assertEqual(member.ended(), 1)
        self.assertRegex(member.log(), "fatal error: .*sync.*Input/output error")

    def test_many_clients_that_come_and_go_leave_nothing(self):
        def come_and_go():
            for _ in range(20):
                stream = WatchStream(self.connect(self.member.client_url))
                for _ in range(10):
                    stream.create(b"guests")
                next(stream.call)
                stream.close()
        come_and_go()
        before = self.memory()
        threads = [threading.Thread(target=come_and_go) for _ in range(4)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertLess(self.memory() - before, 20 * MEBIBYTE)
        self.still_serves()


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
