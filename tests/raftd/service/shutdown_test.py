#!/usr/bin/python3
"""A graceful stop finishes the requests in flight, and tells gRPC clients which were not read.

    shutdown_test.py RAFTD [TEST]
"""

import contextlib
import http.client
import json
import signal
import sys
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

from cluster import PATIENCE, Member, b64, wait_until
from faulty_machine import FaultyMachine
from grpc_client import Client, RequestFailed, prefix
from grpc_cluster import GrpcCluster
from http2_client import GRPC, Http2Client
from light_client import DATA, ENDS, HEADERS, PING, SETTINGS, WINDOW_UPDATE, field, frame, said
from single_member import MEBIBYTE, RAFTD, SingleMember, post, read_until

GO_AGENT = "grpc-go/1.59.0"  # without TLS, this client skips the relay
CREATE_WATCH = said(field(1, field(1, b"key")))


def skip_to(client: Http2Client, kind: int) -> None:
    """Reads up to the next frame of this type."""
    while client.next_frame()[0] != kind:
        pass


def open_windows(client: Http2Client) -> None:
    """Lifts flow control from the responses."""
    window = (1 << 30).to_bytes(4, "big")
    client.connection.sendall(frame(SETTINGS, 0, 0, b"\0\4" + window) +
                              frame(WINDOW_UPDATE, 0, 0, window))


class WithoutTls(SingleMember):
    """The subclass repeats these tests with TLS."""

    def client(self) -> Http2Client:
        """A new gRPC connection."""
        return Http2Client(self.connect(self.context(["h2"]) if self.tls else None))

    def stop_and_pause(self, seconds: float = 0.3) -> None:
        """Sends SIGTERM, and returns this long after the member has closed its client port."""
        def is_closed() -> bool:
            try:
                self.connect_tcp().close()
            except ConnectionError:
                return True
            return False

        self.member.process.send_signal(signal.SIGTERM)
        wait_until(is_closed)
        time.sleep(seconds)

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

    def test_a_write_that_is_half_sent_finishes(self) -> None:
        self.start()
        put = said(field(1, b"key") + field(2, bytes(30_000)))
        client = self.client()
        client.send("POST", "/etcdserverpb.KV/Put", GRPC, put[:15_000], GO_AGENT, ends=False)
        client.connection.sendall(frame(PING, 0, 0, bytes(8)))
        skip_to(client, PING)
        self.stop_and_pause()
        client.connection.sendall(frame(DATA, ENDS, client.stream, put[15_000:]))
        self.assertTrue(client.receive().body)
        self.assertEqual(self.member.ended(), 0)

    def start_large_read(self) -> Http2Client:
        """Returns a client whose response has begun, and is held up by flow control."""
        self.start()
        self.put(self.channel(), b"key", bytes(MEBIBYTE))
        client = self.client()
        client.send("POST", "/etcdserverpb.KV/Range", GRPC, said(field(1, b"key")), GO_AGENT)
        skip_to(client, HEADERS)
        return client

    def assert_large_read_finishes(self, client: Http2Client) -> None:
        """Also waits for the member to exit."""
        sizes = [len(payload) for kind, _, _, payload in client.remaining_frames() if kind == DATA]
        self.assertGreater(sum(sizes), MEBIBYTE)
        self.assertEqual(self.member.ended(), 0)

    def test_a_read_that_waits_for_flow_control_finishes(self) -> None:
        client = self.start_large_read()
        self.stop_and_pause()
        open_windows(client)
        self.assert_large_read_finishes(client)

    def test_a_read_that_waits_in_the_socket_buffer_finishes(self) -> None:
        client = self.start_large_read()
        open_windows(client)
        self.stop_and_pause(0.8)
        client.connection.sendall(frame(PING, 0, 0, bytes(8)))  # this resets a closed socket
        self.assert_large_read_finishes(client)

    def test_each_stream_gets_one_status_from_its_service(self) -> None:
        self.start()
        self.put(self.channel(), b"election/a")
        client = self.client()
        for path, request in 10 * [("/etcdserverpb.Watch/Watch", CREATE_WATCH),
                                   ("/etcdserverpb.Lease/LeaseKeepAlive", said(b"")),
                                   ("/v3electionpb.Election/Observe", said(field(1, b"election")))]:
            client.send("POST", path, GRPC, request, GO_AGENT, ends="Observe" in path)
            skip_to(client, DATA)
        self.member.process.send_signal(signal.SIGTERM)
        with contextlib.suppress(OSError):  # these streams race with the stop
            for _ in range(50):
                client.send("POST", "/etcdserverpb.Watch/Watch", GRPC, CREATE_WATCH, ends=False)
                time.sleep(0.002)
        endings = [(stream, b"server stopped" in payload)
                   for kind, flags, stream, payload in client.remaining_frames()
                   if kind == HEADERS and flags & ENDS]
        last = min(client.last_accepted, client.stream)
        self.assertEqual(sorted(endings), [(stream, True) for stream in range(1, last + 1, 2)])
        self.assertEqual(self.member.ended(), 0)

    def test_node_and_proxies_get_no_goaway_with_an_error(self) -> None:
        self.start()
        clients = {agent: self.client() for agent in ("grpc-node-js/1.14.7", "proxy")}
        for agent, client in clients.items():
            client.send("POST", "/etcdserverpb.Watch/Watch", GRPC, CREATE_WATCH, agent, ends=False)
            skip_to(client, DATA)
        self.assertEqual(self.member.stop(), 0)
        for agent, client in clients.items():
            client.remaining_frames()
            self.assertEqual(set(client.goaway_codes), {0}, agent)

    def test_http_streams_and_waiters_end_with_code_14(self) -> None:
        def request(path: str, **body: object) -> http.client.HTTPResponse:
            return self.enterContext(http.client.HTTPResponse(self.send(post(path, body))))

        self.start()
        name = b64("lock")
        self.call("/v3/lock/lock", name=name)
        waiters = [request(path, name=name) for path in ("/v3/lock/lock", "/v3/election/campaign")]
        wait_until(lambda: self.count("lock") == 3)
        streams = [request("/v3/watch", create_request={"key": b64("key")}),
                   request("/v3/election/observe", name=name)]
        for stream in streams:
            stream.begin()
            self.assertIn(b"result", stream.readline())
        self.assertEqual(self.member.stop(), 0)
        for stream in streams:
            self.assertEqual(json.loads(stream.read())["error"]["grpc_code"], 14)
        for waiter in waiters:
            waiter.begin()
            self.assertEqual((waiter.status, json.loads(waiter.read())["code"]), (503, 14))

    def test_a_client_that_does_not_read_cannot_keep_the_member_running(self) -> None:
        self.start()
        channel = self.channel()
        for number in range(16):
            self.put(channel, b"key%d" % number, bytes(MEBIBYTE))
        client = self.client()
        self.assertTrue(client.call("KV/Range", field(1, b"nothing")))
        open_windows(client)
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

    def test_a_lock_request_during_the_stop_gets_a_free_lock_but_does_not_wait(self) -> None:
        self.start()
        self.call("/v3/lock/lock", name=b64("held"))
        requests = []
        for name, status in (("held", 503), ("free", 200)):
            request = post("/v3/lock/lock", {"name": b64(name)}, "Expect: 100-continue\r\n")
            header, separator, body = request.partition(b"\r\n\r\n")
            connection = self.send(header + separator)
            read_until(connection, b"100 Continue\r\n\r\n")
            requests.append((connection, body, status))
        self.member.process.send_signal(signal.SIGTERM)
        time.sleep(0.2)
        for connection, body, _ in requests:
            connection.sendall(body)
        for connection, _, status in requests:
            read_until(connection, b"HTTP/1.1 %d" % status)
        self.assertEqual(self.member.ended(), 0)
        self.start()
        self.assertEqual((self.count("held"), self.count("free")), (1, 1))


class ThreeMembers(unittest.TestCase):
    """The other members show what a stop leaves behind."""

    def test_waiters_leave_the_queue_and_the_holder_stays(self) -> None:
        cluster = GrpcCluster(self.addCleanup, RAFTD).start()

        def check_stop(member: Member, name: bytes) -> None:
            client = cluster.client(member)
            other = cluster.client(next(one for one in cluster.members if one is not member))
            held = client.call("Lock", name=name).key
            campaign = client.channel.unary_unary("/v3electionpb.Election/Campaign")
            waiters = [client.start("Lock", name=name), campaign.future(field(1, name), PATIENCE)]
            wait_until(lambda: other.call("Range", **prefix(name)).count == 3)
            self.assertEqual(member.stop(), 0)
            self.assertEqual([waiter.code().name for waiter in waiters], 2 * ["UNAVAILABLE"])
            self.assertEqual([kv.key for kv in other.call("Range", **prefix(name)).kvs], [held])

        follower = cluster.followers()[0]
        check_stop(follower, b"at a follower")
        follower.start()
        cluster.wait_until_ready()
        check_stop(cluster.leader(), b"at the leader")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
