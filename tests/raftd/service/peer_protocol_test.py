#!/usr/bin/python3
"""raftd's peer port without TLS: handshakes, malformed frames, addresses, incarnations, and
connections to the wrong port.

    peer_protocol_test.py RAFTD [TEST]
"""

import contextlib
import json
import os
import random
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from cluster import PATIENCE, Cluster, Member, b64, free_ports, insist, wait_until
from peer_client import PeerConnection, introduction

try:
    import grpc
except ImportError:
    print("skipped: python3-grpcio is not installed")
    sys.exit(77)

RAFTD = os.path.abspath(sys.argv[1])
WRONG_PORT = "A client or a peer URL has the wrong port"
HTTP2_PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
HTTP2_SETTINGS = b"\0\0\0\4\0\0\0\0\0"


def address_of(member):
    return "127.0.0.1", int(member.peer_url.rsplit(":", 1)[1])


def status_of(member):
    """Waits until the member's HTTP port is open."""
    results = []

    def answers():
        with contextlib.suppress(ConnectionError):
            results.append(member.call("/v3/maintenance/status"))
        return results
    wait_until(answers)
    return results[0]


class PeerPort(unittest.TestCase):
    def cluster(self, size):
        cluster = Cluster(RAFTD, self.enterContext(tempfile.TemporaryDirectory()), size=size)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        return cluster

    def start(self, member):
        member.start()
        header = status_of(member)["header"]
        self.ids = int(header["cluster_id"]), 1, int(header["member_id"])
        return member

    def connect(self, url, ids=None, payload=None, **options):
        payload = introduction(1, 1, url) if payload is None else payload
        return self.enterContext(PeerConnection(url, ids or self.ids, payload, **options))

    def accept_from(self, listener):
        listener.settimeout(PATIENCE)
        return self.enterContext(listener.accept()[0])


class Handshake(PeerPort):
    def test_a_rejection_states_its_reason(self):
        url = self.start(self.cluster(1).members[0]).peer_url
        cluster, sender, receiver = self.ids
        self.assertIsNone(self.connect(url, versions=(1, 2)).rejection)
        for options, reason in (({"versions": (8, 9)}, "supports versions 8 to 9"),
                                ({"ids": (cluster ^ 1, sender, receiver)}, "cluster ID mismatch"),
                                ({"ids": (cluster, sender, receiver ^ 1)}, "another member"),
                                ({"ids": (cluster, 2, receiver)}, "malformed"),
                                ({"payload": introduction(1, 65, url)}, "malformed"),
                                ({"payload": introduction(1, 257, url)}, "malformed"),
                                ({"payload": b""}, "malformed"),
                                ({"announcement": b"\xffshort"}, "malformed"),
                                ({"versions": (2, 9)}, "malformed")):  # version 3 has more fields
            with self.subTest(options):
                self.assertIn(reason, self.connect(url, **options).rejection)

    def test_a_peer_of_release_0_8_is_told_how_to_upgrade(self):
        url = self.start(self.cluster(1).members[0]).peer_url
        self.assertIn("upgrade this member to 0.9 first",
                      self.connect(url, versions=(1, 1)).rejection)

    def test_a_bad_frame_closes_its_connection_and_is_logged_once(self):
        member = self.start(self.cluster(1).members[0])
        connection = self.connect(member.peer_url)
        connection.socket.sendall(struct.pack("<I", (4 << 20) + 1))
        self.assertIsNone(connection.receive())
        member.wait_until_it_says("a frame of 4194305 bytes, and the limit is 4194304")
        generator = random.Random(1)
        for tag in range(3):
            for size in (0, 10, 1000, 100_000):
                connection = self.connect(member.peer_url)
                connection.send(bytes([tag]) + generator.randbytes(size))
                self.assertIsNone(connection.receive())
        member.call("/v3/kv/put", key=b64("still"), value=b64("serving"))
        self.assertEqual(member.log().count("to the peer port"), 1)

    def test_a_name_is_bound_at_each_of_its_addresses(self):
        cluster = self.cluster(1)
        member = cluster.members[0]
        port = address_of(member)[1]
        member.heard_at = f"http://localhost:{port}"
        cluster.tell(member)
        library = os.path.join(cluster.folder, "many_addresses.so")
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library,
                        os.path.join(os.path.dirname(__file__), "many_addresses.c")], check=True)
        member.variables = {
            "LD_PRELOAD": library,
            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}
        self.start(member)
        for host in ("127.0.0.1", "127.0.0.2"):
            self.assertIsNone(self.connect(f"http://{host}:{port}").rejection, host)


class WrongPort(PeerPort):
    def test_a_client_is_told_first_that_this_is_the_peer_port(self):
        member = self.start(self.cluster(1).members[0])
        with grpc.insecure_channel(member.peer_url.removeprefix("http://"),
                                   [("grpc.enable_http_proxy", 0)]) as channel:
            call = channel.unary_unary("/etcdserverpb.KV/Put").future(b"", timeout=PATIENCE)
            self.assertRegex(call.details(), "^this is raftd's peer port.*--listen-client-urls")

    def test_clients_on_the_peer_port_cause_one_warning(self):
        member = self.start(self.cluster(3).members[0])
        for _ in range(3):
            with socket.create_connection(address_of(member), timeout=PATIENCE) as client:
                client.sendall(HTTP2_PREFACE + HTTP2_SETTINGS)
                self.assertEqual(client.recv(9), HTTP2_SETTINGS)
        member.wait_until_it_says(WRONG_PORT)
        self.assertEqual(int(status_of(member).get("leader", 0)), 0)
        self.assertEqual(member.log().count(WRONG_PORT), 1)

    def test_dialing_a_client_port_causes_one_warning(self):
        member, other, _ = self.cluster(3).members
        with socket.create_server(address_of(other)) as listener:
            member.start()
            for _ in range(6):
                self.accept_from(listener).sendall(HTTP2_SETTINGS)
            member.wait_until_it_says(f"cannot reach b at {other.peer_url}: the other side uses")
        self.assertEqual(member.log().count(WRONG_PORT), 1)

    def test_joining_through_a_client_port_fails_and_stores_no_identity(self):
        cluster = self.cluster(2)
        other, member = cluster.members
        cluster.tell(member, "--initial-cluster-state", "existing")
        with socket.create_server(address_of(other)) as listener:
            member.start()
            self.accept_from(listener).sendall(HTTP2_SETTINGS)
            self.assertEqual(member.ended(), 1)
        self.assertIn("probably a client port", member.log())
        self.assertEqual(os.listdir(os.path.join(cluster.folder, "b.raft")), [])


class Joining(PeerPort):
    def test_a_failed_join_suggests_member_add_only_if_the_member_was_not_added(self):
        cluster = self.cluster(1)
        founder, joiner = cluster.members[0], Member(cluster.folder, "b", *free_ports(3))
        cluster.members.append(joiner)
        cluster.tell(joiner, "--initial-cluster-state", "existing")
        joiner.start()
        self.assertEqual(joiner.ended(), 1)
        self.assertIn("Check that --initial-cluster", joiner.log())
        self.assertNotIn("member add", joiner.log())

        self.start(founder)
        joiner.start()
        self.assertEqual(joiner.ended(), 1)
        self.assertIn(f"member add b --peer-urls={joiner.peer_url}", joiner.log())


class Incarnations(PeerPort):
    def swap_directory(self, member):
        """Exchanges the member's directory with a spare one, which is missing at first."""
        used, spare, aside = (Path(member.folder, member.name + suffix)
                              for suffix in (".raft", ".spare", ".aside"))
        used.rename(aside)
        if spare.exists():
            spare.rename(used)
        aside.rename(spare)

    def run_command(self, cluster, members, *words):
        """Starts these members, and runs etcdctl at the first."""
        for member in members:
            self.start(member)
        return insist(lambda: cluster.etcdctl(*words, at=members[0]))

    def test_two_histories_keep_their_logs_and_reject_each_other(self):
        cluster = self.cluster(3)
        a, b, c = cluster.members

        self.run_command(cluster, [a, b, c], "put", "history", "first")
        cluster.stop()
        for member in cluster.members:
            self.swap_directory(member)
        self.run_command(cluster, [a, b, c], "put", "history", "second")
        cluster.stop()

        self.swap_directory(a)
        cluster.start()
        for member in cluster.members:
            member.wait_until_it_says("another history")
        self.assertEqual(cluster.stop(), [0, 0, 0])

        read = "get", "history", "--print-value-only"
        self.assertEqual(self.run_command(cluster, [c, b], *read), "second")
        cluster.stop()
        self.swap_directory(b)
        self.assertEqual(self.run_command(cluster, [a, b], *read), "first")

    def test_a_rejected_member_acknowledges_no_write_while_it_stops(self):
        cluster = self.cluster(1)
        founder = self.start(cluster.members[0])
        cluster.add("b").start()
        wait_until(lambda: cluster.list().get("b", [""])[-1] == "false")  # it is no learner
        founder.stop(signal.SIGKILL)
        self.swap_directory(founder)
        # Alone, it elects itself during the two seconds for which a shutdown waits for requests.
        cluster.members[1].process.send_signal(signal.SIGSTOP)
        founder.start()
        wait_until(lambda: "serving HTTP" in founder.log()[founder.before:])
        connection = founder.connection()
        connection.request("POST", "/v3/kv/put", json.dumps({"key": b64("k")}))
        # A shutdown resets a connection that it has not yet read, so wait for a later one's turn.
        later = self.enterContext(contextlib.closing(founder.connection()))
        later.request("GET", "/version")
        self.assertEqual(later.getresponse().status, 200)
        cluster.members[1].process.send_signal(signal.SIGCONT)
        self.assertEqual(connection.getresponse().status, 503)
        self.assertEqual(founder.ended(), 2)

    def test_a_member_knows_the_directories_that_its_peers_have_met(self):
        cluster = self.cluster(3)
        a, b, c = cluster.members
        self.run_command(cluster, [a, b, c], "put", "key", "value")
        cluster.stop()
        shutil.copytree(Path(cluster.folder, "b.raft"), Path(cluster.folder, "b.spare"))
        for pair in ([b, a], [c, a]):  # only a meets b's second start
            self.run_command(cluster, pair, "put", "key", "value")
            cluster.stop()
        self.swap_directory(b)
        self.start(c)
        b.start()
        self.assertEqual(b.ended(), 2)
        self.assertIn("old copy: c has met this member", b.log())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
