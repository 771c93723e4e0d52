#!/usr/bin/python3
"""A graceful stop finishes the requests in flight, and tells gRPC clients which were not read.

    shutdown_test.py RAFTD [TEST]
"""

import http.client
import signal
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

from cluster import PATIENCE, b64, wait_until
from faulty_machine import FaultyMachine
from grpc_client import Client, RequestFailed
from http2_client import GRPC, Http2Client
from light_client import SETTINGS, WINDOW_UPDATE, field, frame, said
from single_member import MEBIBYTE, SingleMember, post, read_until


class WithoutTls(SingleMember):
    """The subclass repeats these tests with TLS."""

    def client(self) -> Http2Client:
        """A new gRPC connection."""
        return Http2Client(self.connect(self.context(["h2"]) if self.tls else None))

    def test_each_write_is_acknowledged_or_else_reported_as_not_processed(self) -> None:
        acknowledged = dict.fromkeys((f"key{number}" for number in range(8)), 0)

        def write_until_goaway(client: Http2Client, key: str) -> None:
            while client.last_accepted is None:
                response = client.call("KV/Put", field(1, key.encode()))
                if response is not None:
                    self.assertTrue(response.body, "the put failed")
                    acknowledged[key] += 1
            client.connection.close()

        for _ in range(3):
            self.start()
            before = dict(acknowledged)
            with ThreadPoolExecutor(len(acknowledged)) as pool:
                writers = [pool.submit(write_until_goaway, self.client(), key) for key in before]
                try:
                    wait_until(lambda old=before: all(acknowledged[key] > old[key] for key in old))
                finally:
                    self.assertEqual(self.member.stop(), 0)
            for writer in writers:
                writer.result()
        self.start()
        for key, count in acknowledged.items():
            (stored,) = self.call("/v3/kv/range", key=b64(key))["kvs"]
            self.assertEqual(int(stored["version"]), count, key)

    def test_http_writes_in_flight_get_their_responses(self) -> None:
        machine = FaultyMachine(self.member)
        self.start({"--heartbeat-interval": "100", "--election-timeout": "1000"})
        machine.delay_syncs(200)
        connections = []
        for port in (self.port, self.member.http_port):
            request = post("/v3/kv/put", {"key": b64("key")}, "Expect: 100-continue\r\n")
            header, separator, body = request.partition(b"\r\n\r\n")
            connections.append(self.send(header + separator, port=port))
            read_until(connections[-1], b"100 Continue\r\n\r\n")
        self.member.process.send_signal(signal.SIGTERM)
        for connection in connections:
            connection.sendall(body)
        for connection in connections:
            with http.client.HTTPResponse(connection) as response:
                response.begin()
                self.assertEqual(response.status, 200)
                self.assertIn(b"revision", response.read())
        self.assertEqual(self.member.ended(), 0)

    def test_a_client_that_does_not_read_cannot_keep_the_member_running(self) -> None:
        self.start()
        channel = self.channel()
        for number in range(16):
            self.put(channel, b"key%d" % number, bytes(MEBIBYTE))
        client = self.client()
        self.assertTrue(client.call("KV/Range", field(1, b"nothing")))
        window = (1 << 30).to_bytes(4, "big")
        client.connection.sendall(frame(SETTINGS, 0, 0, b"\0\4" + window) +
                                  frame(WINDOW_UPDATE, 0, 0, window))
        client.send("POST", "/etcdserverpb.KV/Range", GRPC,
                    said(field(1, b"key") + field(2, b"kez")))
        while client.next_frame()[2] != client.stream:
            pass
        self.assertEqual(self.member.stop(), 0)


class WithTls(WithoutTls):
    """Here a relay stands between the client and gRPC."""

    tls = True


class OpenEndedCalls(SingleMember):
    """Calls that would never finish."""

    def test_streams_and_lock_waiters_end_as_unavailable(self) -> None:
        self.start()
        client = self.enterContext(Client(self.member.client_url))
        holder, waiter = (client.call("LeaseGrant", TTL=600).ID for _ in range(2))
        client.call("Lock", name=b"lock", lease=holder)
        waiting = client.start("Lock", name=b"lock", lease=waiter)
        wait_until(lambda: self.count("lock") == 2)
        streams = []
        for name, request in (("Watch", {"create_request": {"key": b"key"}}),
                              ("LeaseKeepAlive", {"ID": holder})):
            streams.append(self.enterContext(client.stream(name)))
            streams[-1].send(**request)
            streams[-1].receive()
        self.assertEqual(self.member.stop(), 0)
        self.assertEqual(waiting.exception(PATIENCE).code().name, "UNAVAILABLE")
        for stream in streams:
            self.assertRaisesRegex(RequestFailed, "^UNAVAILABLE", stream.receive)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
