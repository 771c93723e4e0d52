#!/usr/bin/python3
"""Many connections, streams and cancellations, and large messages: ordinary use is served, and use
beyond a limit gets an error and a log line.

    connection_limits_test.py RAFTD
"""

import concurrent.futures
import contextlib
import json
import os
import resource
import ssl
import struct
import sys
import threading
import time
import unittest

from cluster import PATIENCE, b64, wait_until
from faulty_machine import FaultyMachine
from light_client import CONTINUATION, DATA, HEADERS, RST_STREAM, Connection, field, frame
from single_member import MEBIBYTE, SingleMember, etcdrpc, grpc, post, read_until

WATCH = post("/v3/watch", {"create_request": {"key": b64("key")}})
TOO_MANY = "etcdserver: too many requests"


class Connections(SingleMember):
    """The limit on connections follows from the limit on open files."""

    def test_ten_thousand_http_watchers_leave_room_for_other_clients(self):
        _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
        if hard_limit < 14_000:
            self.skipTest("'ulimit -Hn' is below 14000")
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(hard_limit, 1 << 16), hard_limit))
        self.start()
        before = self.peak_memory()
        watchers = []
        for _ in range(100):
            watchers += [self.send(WATCH) for _ in range(100)]
            for connection in watchers[-100:]:
                read_until(connection, b'"created":true')
        for port in (self.port, self.member.http_port):
            self.assertEqual(self.get("/health", port=port)[0], 200)
        self.call("/v3/kv/put", key=b64("key"), value=b64("value"))
        for connection in watchers:
            read_until(connection, b64("value").encode())
        print(f"{(self.peak_memory() - before) // MEBIBYTE} MiB for 10,000 HTTP watchers")
        self.member.process.terminate()
        self.assertEqual(self.member.process.wait(8 * PATIENCE), 0)

    def test_beyond_the_limit_calls_get_an_error_and_health_checks_an_answer(self):
        self.start(launcher=["prlimit", "--nofile=400"])
        established = self.channel()
        self.put(established, b"other")
        watchers = []
        while b" 200 " in (response := read_until(connection := self.send(WATCH), b"}")):
            watchers.append(connection)
            self.assertLess(len(watchers), 300)
        self.assertGreater(len(watchers), 200)
        self.assertIn(b" 429 ", response)
        self.assertIn(TOO_MANY.encode(), response)

        idle = [self.connect_tcp() for _ in range(200)]
        self.assertEqual(idle[0].recv(1), b"")
        for port in (self.port, self.member.http_port):
            wait_until(lambda: self.is_healthy(port))
        with self.assertRaises(grpc.RpcError) as rejected:
            self.put(self.channel(), b"other")
        self.assertEqual(rejected.exception.details(), TOO_MANY)
        self.put(established, b"other")
        self.assertIn(self.member.log().count("the limit of 300 open files"), range(1, 5))

        for connection in watchers:
            connection.close()
        wait_until(lambda: self.open_files() < 100)
        self.put(self.channel(), b"other")

    def is_healthy(self, port):
        """A burst of connections can displace one check."""
        with contextlib.suppress(ConnectionError):
            return self.get("/health", port=port)[0] == 200
        return False


class Streams(SingleMember):
    """Calls on one gRPC connection."""

    def test_watch_streams_up_to_the_limit_do_not_block_puts(self):
        self.start()
        channel = self.channel()
        streams = []
        for _ in range(20):
            streams += [self.watch(channel, b"key") for _ in range(500)]
            self.assertTrue(all(next(stream).created for stream in streams[-500:]))
        for _ in range(3):
            with self.assertRaises(grpc.RpcError) as rejected:
                next(self.watch(channel, b"key"))
            self.assertEqual(rejected.exception.details(), TOO_MANY)
        self.assertEqual(self.member.log().count("the limit of 10000 streams"), 1)
        self.put(channel, b"key", b"value")
        self.assertTrue(all(next(stream).events[0].kv.value == b"value" for stream in streams))

        for stream in streams:
            stream.cancel()
        wait_until(lambda: self.can_watch(channel))
        self.assertNotIn("cancels its calls", self.member.log())

    def can_watch(self, channel):
        """Whether a new stream is accepted."""
        with contextlib.suppress(grpc.RpcError):
            return next(self.watch(channel, b"key")).created
        return False

    def test_reaching_max_concurrent_streams_is_logged(self):
        self.start({"--max-concurrent-streams": "5"})
        channel = self.channel()
        streams = [self.watch(channel, b"key") for _ in range(5)]
        self.assertTrue(all(next(stream).created for stream in streams))
        self.assertIn("Raise --max-concurrent-streams", self.member.log())

    def raw_client(self, path, message):
        """An HTTP/2 connection that sends only what the test tells it to."""
        client = Connection(self.member.client_url, path, message,
                            tls=self.context(["h2"]) if self.tls else None)
        self.enterContext(client.socket).settimeout(PATIENCE)
        return client

    def test_canceling_answered_keepalives_is_normal(self):
        self.start()
        lease = 0x0102030405060708
        self.call("/v3/lease/grant", ID=lease, TTL=600)
        request = etcdrpc.LeaseKeepAliveRequest(ID=lease).SerializeToString()
        client = self.raw_client("/etcdserverpb.Lease/LeaseKeepAlive", request)
        answered = []
        for batch in range(40):
            streams = range(600 * batch + 1, 600 * (batch + 1), 2)
            client.socket.sendall(b"".join(frame(HEADERS, 4, stream, client.headers) +
                                           frame(DATA, 0, stream, client.message)
                                           for stream in streams))
            received = b""
            while received.count(request[1:]) < len(streams):  # each response repeats the ID
                more = client.socket.recv(1 << 16)
                self.assertTrue(more, "the member closed the connection")
                received += more
            answered += streams
            if batch < 29:  # one large burst exceeds the rate for resets even on a slow machine
                continue
            client.socket.sendall(b"".join(frame(RST_STREAM, 0, stream, struct.pack(">I", 8))
                                           for stream in answered))
            answered = []
        self.put(self.channel(), b"key")
        self.assertNotIn("cancels its calls", self.member.log())

    def test_resets_count_across_the_connections_of_an_address(self):
        self.start()
        bystander = self.channel()
        self.put(bystander, b"key")
        clients = [self.raw_client("/etcdserverpb.KV/Range", field(1, b"key")) for _ in range(50)]
        for _ in range(40):  # at most 400 a second on each connection
            for client in clients:
                with contextlib.suppress(ConnectionError):
                    client.ask_and_cancel(20)
            time.sleep(0.05)
        self.member.wait_until_it_says("cancels its calls")
        self.put(bystander, b"key")

    def test_calls_whose_request_never_arrives_are_bounded_across_connections(self):
        self.start()
        bystander = self.channel()
        self.put(bystander, b"key")
        for _ in range(6):
            client = self.raw_client("/etcdserverpb.KV/Range", b"")
            with contextlib.suppress(ConnectionError, ssl.SSLError):
                client.socket.sendall(b"".join(frame(HEADERS, 4, stream, client.headers)
                                               for stream in range(1, 10_000, 2)))
        self.member.wait_until_it_says("calls are incomplete")
        self.put(bystander, b"key")

    def test_setting_the_clock_back_does_not_pause_the_watch_for_floods(self):
        """The kernel's clock is an hour behind the one that the member read before each wait."""
        FaultyMachine(self.member).set_clock(3600)
        self.test_calls_whose_request_never_arrives_are_bounded_across_connections()


class Tls(SingleMember):
    """With TLS, gRPC does not see the client's address, but the limits must still apply to it."""

    tls = True
    files_per_connection = 3  # the client's socket and the relay's socket pair
    raw_client = Streams.raw_client
    test_incomplete_calls = (
        Streams.test_calls_whose_request_never_arrives_are_bounded_across_connections)

    def test_a_grpc_connection_needs_three_files_and_an_http_connection_one(self):
        self.start()
        self.put(self.channel(), b"key")
        before = self.open_files()
        for _ in range(20):
            self.put(self.channel(), b"key")
        with_grpc = self.open_files()
        for _ in range(20):
            read_until(self.send(WATCH), b'"created":true')
        self.assertEqual(round((with_grpc - before) / 20), self.files_per_connection)
        self.assertEqual(round((self.open_files() - with_grpc) / 20), 1)

    def test_the_files_of_connections_count_toward_the_limit_and_are_released(self):
        self.start(launcher=["prlimit", "--nofile=200"])
        before, channels = self.open_files(), []
        with self.assertRaises(grpc.RpcError) as rejected:
            while len(channels) * self.files_per_connection < 150:  # the limit
                channels.append(self.channel())
                self.put(channels[-1], b"key")
        self.assertEqual(rejected.exception.details(), TOO_MANY)
        self.assertGreater(len(channels) * self.files_per_connection, 75)
        self.put(channels[0], b"key")
        for channel in channels:
            channel.close()
        wait_until(lambda: self.open_files() < before + 5)

    def test_messages_larger_than_the_socket_buffers_arrive_intact(self):
        self.start()
        channel, values = self.channel(), [os.urandom(MEBIBYTE) for _ in range(10)]
        for number, value in enumerate(values):
            self.put(channel, b"key%d" % number, value)
        response = etcdrpc.KVStub(channel).Range(
            etcdrpc.RangeRequest(key=b"key", range_end=b"kez"), timeout=PATIENCE)
        self.assertTrue([pair.value for pair in response.kvs] == values)

    def test_a_request_that_was_decrypted_to_detect_the_protocol_is_served(self):
        self.start()
        headers = b"\x83\x87" + b"".join(
            b"\x00%c%s%c%s" % (len(name), name, len(value), value) for name, value in (
                (b":path", b"/etcdserverpb.KV/Put"), (b":authority", b"localhost"),
                (b"content-type", b"application/grpc"), (b"te", b"trailers")))
        put = field(1, b"key")
        connection = self.connect(self.context(alpn=None))
        connection.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, b"")
                           + frame(HEADERS, 4, 1, headers)
                           + frame(DATA, 1, 1, struct.pack(">BI", 0, len(put)) + put))
        read_until(connection, b"grpc-status")
        self.assertEqual(self.count("key"), 1)


class Floods(SingleMember):
    """One connection that never stops sending."""

    raw_client = Streams.raw_client

    def test_an_endless_header_is_not_stored_and_so_startup_gives_no_warning(self):
        self.start()
        before = self.peak_memory()
        client = self.raw_client("/etcdserverpb.KV/Range", b"")
        fields = (b"\x00\x01x\x7f\xe1\x06" + b"y" * 992) * 8
        with contextlib.suppress(ConnectionError):
            client.socket.sendall(frame(HEADERS, 0, 1, client.headers))
            for _ in range(128):
                client.socket.sendall(frame(CONTINUATION, 0, 1, fields) * 128)  # about 1 MiB
                time.sleep(0.05)  # newer versions of gRPC enlarge their buffer for a fast sender
        self.put(self.channel(), b"key")
        self.assertLess(self.peak_memory() - before, 64 * MEBIBYTE)
        self.assertNotIn("header guard", self.member.log())

    def test_a_connection_that_never_runs_dry_does_not_block_others(self):
        self.start()
        bystander = self.channel()
        self.put(bystander, b"key")
        flood = self.raw_client("/etcdserverpb.KV/Range", b"").socket
        ignored_frames = frame(0xEE, 0, 0) * 1_000_000  # of a type that HTTP/2 does not define
        done = threading.Event()

        def send():
            while not done.is_set():
                flood.sendall(ignored_frames)
        flood.sendall(ignored_frames)
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            sending = pool.submit(send)
            try:
                for _ in range(20):
                    self.put(bystander, b"key")
            finally:
                done.set()
        sending.result()


class LargeMessages(SingleMember):
    """Messages far above a connection's ordinary share of memory."""

    def test_one_revision_of_a_hundred_mebibytes_reaches_grpc_and_http_watchers(self):
        self.start()
        channel = self.channel()
        for number in range(100):
            self.put(channel, b"key%d" % number, bytes(MEBIBYTE))
        revision = int(self.call("/v3/kv/deleterange", key=b64("key"),
                                 range_end=b64("kez"))["header"]["revision"])
        stream = self.watch(channel, b"key", range_end=b"kez", start_revision=revision,
                            prev_kv=True)
        self.assertTrue(next(stream).created)
        self.assertEqual([len(event.prev_kv.value) for event in next(stream).events],
                         100 * [MEBIBYTE])
        create = {"key": b64("key"), "range_end": b64("kez"), "start_revision": revision,
                  "prev_kv": True}
        with self.send(post("/v3/watch", {"create_request": create}, version="1.0")) \
                .makefile("rb") as lines:
            results = (json.loads(line)["result"] for line in lines if line.startswith(b"{"))
            self.assertTrue(next(results)["created"])
            self.assertEqual(len(next(results)["events"]), 100)

    def test_unread_http_responses_are_bounded_and_logged(self):
        self.start()
        channel = self.channel()
        for number in range(8):
            self.put(channel, b"key%d" % number, bytes(MEBIBYTE))
        request = post("/v3/kv/range", {"key": b64("key"), "range_end": b64("kez")})
        unread = []
        while b" 200 " in (response := (connection := self.send(request)).recv(1000)):
            unread.append(connection)
            self.assertLess(len(unread), 30)
        self.assertIn(TOO_MANY.encode(), response)
        self.assertIn("clients that do not read their responses", self.member.log())
        self.call("/v3/kv/put", key=b64("other"))
        for connection in unread:
            connection.close()
        wait_until(lambda: self.exchange(request)[0] == 200)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
