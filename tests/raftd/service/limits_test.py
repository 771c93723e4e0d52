#!/usr/bin/python3
"""Far more is sent to a member than a limit allows, and its memory does not follow. Prints how much
it took at the most.

    limits_test.py RAFTD [TEST]
"""

import contextlib
import gzip
import json
import os
import re
import resource
import select
import socket
import struct
import sys
import time
import unittest

from cluster import PATIENCE, b64, begun_for
from light_client import (CONTINUATION, DATA, ENDS, HEADERS, Connection, field, frame, headers_for,
                          said)

RAFTD = os.path.abspath(sys.argv[1])
MEBIBYTE = 1 << 20
PIECE = 1 << 14  # the longest frame that everybody takes
WATCH = "/etcdserverpb.Watch/Watch"
POST = b"POST /v3/kv/put HTTP/1.1\r\nHost: a\r\n"


class Memory(unittest.TestCase):
    """A new member for each test, since the system remembers only one peak."""

    def setUp(self):
        (self.member,) = begun_for(self, RAFTD, "--heartbeat-interval", "20",
                                   "--election-timeout", "200", size=1).members
        self.before = self.peak()

    def peak(self):
        """In mebibytes."""
        with open(f"/proc/{self.member.process.pid}/status", encoding="ascii") as status:
            return int(re.search(r"VmHWM:\s*(\d+)", status.read())[1]) >> 10

    def serves_within(self, mebibytes):
        """A client is answered, and the member has never grown by so much."""
        self.member.call("/v3/kv/put", key=b64("k"))
        print(f"{self.peak() - self.before:4} MiB  {self.id().split('.test_')[1]}")
        self.assertLess(self.peak() - self.before, mebibytes)

    def over_http(self, beginning, mebibytes):
        """Says this, goes on for so long, and stays."""
        one = self.enterContext(
            socket.create_connection(("127.0.0.1", self.member.http_port), PATIENCE))
        with contextlib.suppress(ConnectionError):
            one.sendall(beginning + b"x" * (mebibytes * MEBIBYTE))

    def over_grpc(self):
        """A client that has been answered once, and so knows how much it may send."""
        client = Connection(self.member.client_url, "/etcdserverpb.KV/Range", b"\x0a\x01k")
        self.enterContext(client.socket).settimeout(PATIENCE)
        client.ask()
        while not client.hear():
            pass
        return client

    @staticmethod
    def round_trip(client):
        client.ask()
        while not client.answered:
            with contextlib.suppress(RuntimeError):  # the status of an earlier, cancelled call
                client.hear()

    @staticmethod
    def send(client, stream, message):
        """As fast as the member allows."""
        for at in range(0, len(message), PIECE):
            while client.may_say[0] < 2 * PIECE:
                client.hear()
            client.socket.sendall(frame(DATA, 0, stream, message[at:at + PIECE]))
            client.may_say[0] -= len(message[at:at + PIECE])

    def test_etcd_22147_a_body_without_an_end(self):
        self.over_http(POST + b"Content-Length: 7000000000\r\n\r\n", 48)
        self.serves_within(24)

    def test_a_header_without_an_end(self):
        self.over_http(POST + b"Long: ", 48)
        self.serves_within(24)

    def test_lines_without_an_end_around_the_chunks_of_a_body(self):
        for line in (b"1;", b"0\r\nLong: "):
            self.over_http(POST + b"Transfer-Encoding: chunked\r\n\r\n" + line, 48)
        self.serves_within(24)

    def test_many_bodies_that_lack_their_last_bytes(self):
        for _ in range(60):
            self.over_http(POST + b"Content-Length: 6000000\r\n\r\n", 5)
        self.serves_within(160)

    def test_many_messages_that_lack_their_last_bytes(self):
        message = b"\0" + struct.pack(">I", 4_000_000) + bytes(3 * MEBIBYTE)
        for _ in range(20):
            with contextlib.suppress(ConnectionError, RuntimeError):
                client = self.over_grpc()
                for stream in range(3, 23, 2):
                    client.socket.sendall(frame(HEADERS, 4, stream, client.headers))
                    self.send(client, stream, message)
        self.serves_within(450)

    def test_a_message_that_unpacks_to_a_thousand_times_its_size(self):
        packed = gzip.compress(bytes(48 * MEBIBYTE))
        client = self.over_grpc()
        client.answered = False
        with self.assertRaisesRegex(RuntimeError, "refused"):
            client.socket.sendall(
                frame(HEADERS, 4, 3, client.headers + b"\x00\x0dgrpc-encoding\x04gzip"))
            self.send(client, 3, b"\1" + struct.pack(">I", len(packed)) + packed)
            client.socket.sendall(frame(DATA, ENDS, 3))
            while not client.hear():
                pass
        self.serves_within(24)

    def call_many(self, path, message, count, ends=True):
        """On one connection, and no answer is waited for."""
        client = self.over_grpc()
        for stream in range(3, 3 + 2 * count, 2):
            client.socket.sendall(frame(HEADERS, 4, stream, headers_for(path)))
            self.send(client, stream, said(message))
            if ends:
                client.socket.sendall(frame(DATA, ENDS, stream))

    def test_watches_of_huge_keys(self):
        self.call_many(WATCH, field(1, field(1, bytes(MEBIBYTE))), 500, ends=False)
        self.serves_within(450)

    def test_watchers_of_a_huge_value_that_do_not_read(self):
        self.member.call("/v3/kv/put", key=b64("huge"), value=b64("x" * MEBIBYTE))
        from_the_start = b"\x18\x01"
        self.call_many(WATCH, field(1, field(1, b"huge") + from_the_start), 500, ends=False)
        time.sleep(1)
        self.serves_within(450)

    def test_huge_requests_that_wait_for_a_lock(self):
        unknown = field(15, bytes(2 * MEBIBYTE))
        self.call_many("/v3lockpb.Lock/Lock", field(1, b"lock") + unknown, 300)
        self.serves_within(450)

    def hangs_up_on(self, client, first, others):
        """The first frame, and then the others, for 48 MiB."""
        self.enterContext(client.socket).settimeout(PATIENCE)
        with self.assertRaises(ConnectionError):
            client.socket.sendall(first + others * (48 * MEBIBYTE // len(others)))

    def test_cve_2023_33953_a_header_of_small_frames_without_an_end(self):
        fields = (b"\x00\x01x\x64" + b"y" * 100) * 10
        for url in (self.member.client_url, self.member.peer_url):
            client = Connection(url, WATCH, b"")
            self.hangs_up_on(client, frame(HEADERS, 0, 1, client.headers),
                             frame(CONTINUATION, 0, 1, fields))
        self.over_grpc()
        self.serves_within(24)

    def test_cve_2023_33953_a_field_without_an_end_in_headers_that_are_skipped(self):
        a_gibibyte_follows = b"\x00\x01x\x7f\x80\x80\x80\x80\x04"
        for flags, kind in ((4, HEADERS), (0, CONTINUATION)):
            self.hangs_up_on(self.over_grpc(), frame(HEADERS, flags, 1, a_gibibyte_follows),
                             frame(kind, flags, 1, bytes(PIECE)))
        self.serves_within(24)

    def test_cve_2023_1428_a_wrong_field_in_a_header_that_is_too_long(self):
        fields = (b"\x00\x01x\x64" + b"y" * 100) * 100
        for name in (b"te", b":scheme", b":method", b"content-type", b"grpc-encoding",
                     b"grpc-timeout", b"grpclb_client_stats", b"lb-cost-bin"):
            for rest in (fields, b""):
                with self.subTest(name=name, long=bool(rest)):
                    client = self.over_grpc()
                    wrong = bytes([0, len(name)]) + name + b"\x01x"
                    client.socket.sendall(frame(HEADERS, 4, 3, client.headers + wrong + rest))
                    time.sleep(0.05)
                    self.over_grpc()

    def test_a_header_that_is_skipped_does_not_end_its_connection(self):
        client = self.over_grpc()
        client.socket.sendall(frame(HEADERS, 4, 1, client.headers))
        client.ask()
        while not client.hear():
            pass

    def test_the_third_endless_header_bars_its_machine_from_grpc(self):
        bystander = self.over_grpc()
        for _ in range(3):
            client = self.over_grpc()
            self.hangs_up_on(client, frame(HEADERS, 0, 3, client.headers),
                             frame(CONTINUATION, 0, 3))
        self.member.wait_until_it_says("rejecting its new connections")
        with self.assertRaises(ConnectionError):
            self.over_grpc()
        bystander.ask()
        while not bystander.hear():
            pass

    def test_the_third_endless_header_bars_its_machine_from_http(self):
        for _ in range(3):
            self.serves_within(24)
            self.over_http(POST + b"Long: ", 48)
        with self.assertRaises(ConnectionError):
            connection = self.enterContext(contextlib.closing(self.member.connection()))
            connection.request("GET", "/health")
            connection.getresponse()

    def cancel_until_closed(self, wait):
        """Calls `wait(client)` after every hundred calls. A bystander must still be served."""
        bystander, client = self.over_grpc(), self.over_grpc()
        with self.assertRaises(ConnectionError):
            while client.stream < 300_000:
                client.ask_and_cancel(100)
                wait(client)
        self.round_trip(bystander)

    def test_cve_2023_44487_calls_that_are_cancelled_at_once(self):
        self.cancel_until_closed(self.round_trip)  # no backlog, so only the rate limit applies
        with self.assertRaises(ConnectionError):
            self.over_grpc()
        self.member.wait_until_it_says("cancels its calls")
        self.serves_within(100)

    def test_cve_2023_44487_calls_that_are_cancelled_faster_than_they_are_freed(self):
        # On a busy machine the backlog limit closes the connection, and otherwise the rate limit.
        # The backlog limit admits 25,000 calls, which take about 450 MiB.
        self.cancel_until_closed(lambda _: time.sleep(0.01))
        self.serves_within(700)


class OpenFiles(unittest.TestCase):
    @unittest.skipUnless(hasattr(resource, "prlimit"), "only Linux can limit another process")
    def test_a_brief_lack_is_survived(self):
        (member,) = begun_for(self, RAFTD, "--snapshot-count", "5", size=1).members
        connection = self.enterContext(contextlib.closing(member.connection()))
        connection.request("POST", "/v3/kv/put", json.dumps({"key": b64("before")}))
        connection.getresponse().read()

        limits = resource.prlimit(member.process.pid, resource.RLIMIT_NOFILE)
        resource.prlimit(member.process.pid, resource.RLIMIT_NOFILE, (3, limits[1]))
        # One of these starts a snapshot, which needs a new file. The next one waits behind it.
        while "too many open files" not in member.log():
            connection.request("POST", "/v3/kv/put", json.dumps({"key": b64("during")}))
            if select.select([connection.sock], [], [], 1)[0]:
                connection.getresponse().read()
            else:
                member.wait_until_it_says("too many open files")
        resource.prlimit(member.process.pid, resource.RLIMIT_NOFILE, limits)
        member.call("/v3/kv/put", key=b64("after"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
