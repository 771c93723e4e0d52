#!/usr/bin/python3
"""Who is believed at the port for members, of all whom the authority knows. Each member has an
address of its own here, and a certificate for that address alone.

    peers_test.py RAFTD [TEST]
"""

import contextlib
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from cluster import PATIENCE, Cluster, insist, wait_until
from peer_client import PeerConnection, introduction, tls_context
from secure_cluster import Authority, certificates

RAFTD = os.path.abspath(sys.argv[1])
WRONG_CERTIFICATE = "the certificate is not that of a member"


class Apart(Cluster):
    """As on different machines."""

    def __init__(self, folder):
        made = certificates(RAFTD, os.path.join(folder, "certs"))
        self.authority = Authority(os.path.join(folder, "authority"), made)
        super().__init__(RAFTD, folder, "--peer-trusted-ca-file", made("ca.crt"),
                         "--heartbeat-interval", "50", "--election-timeout", "500")

    def meet(self, member):
        host = f"127.0.0.{ord(member.name)}"
        member.peer_url = member.peer_url.replace("http://127.0.0.1", "https://" + host)
        self.authority.sign(member.name, extensions="of_member", host=host)

    def tell(self, member, *more):
        path = self.authority.path(member.name)
        super().tell(member, "--peer-cert-file", path + ".crt", "--peer-key-file", path + ".key",
                     *more)


class AbsoluteNames(unittest.TestCase):
    """Peer URLs whose host names end with a dot."""

    def start(self, certified_name):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        library = os.path.join(folder, "many_addresses.so")
        subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", library,
                        Path(__file__).with_name("many_addresses.c")], check=True, timeout=PATIENCE)
        made = certificates(RAFTD, os.path.join(folder, "certs"), certified_name)
        cluster = Cluster(RAFTD, folder, "--peer-trusted-ca-file", made("ca.crt"),
                          "--peer-cert-file", made("member.crt"),
                          "--peer-key-file", made("member.key"),
                          "--peer-cert-allowed-hostname", "member.test.", size=2)
        for member in cluster.members:
            member.heard_at = member.peer_url.replace("http:", "https:")
            member.peer_url = member.heard_at.replace("127.0.0.1", "member.test.")
            member.variables = {
                "LD_PRELOAD": library,
                "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}
        for member in cluster.members:
            cluster.tell(member)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        cluster.start()
        return cluster.members[0]

    def test_the_certificate_needs_no_final_dot(self):
        self.start("member.test").wait_until_it_says("elected leader")

    def test_the_certificate_must_still_have_the_name(self):
        self.start("other.test").wait_until_it_says("hostname mismatch")


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
class Peers(unittest.TestCase):
    """A cluster for each test."""

    def setUp(self):
        self.cluster = Apart(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(self.cluster.stop, signal.SIGKILL)
        self.cluster.start()
        self.leader = self.cluster.leader()
        self.follower = next(one for one in self.cluster.members if one is not self.leader)

    def slot(self, member):
        return self.cluster.members.index(member) + 1

    def term(self):
        return int(self.leader.call("/v3/maintenance/status")["raftTerm"])

    def stop_follower(self):
        """Returns a function that dials the leader in its place, with any certificate and URL."""
        header = self.leader.call("/v3/kv/range", key="aw==")["header"]
        sender = int(self.cluster.list()[self.follower.name][0], 16)
        ids = int(header["cluster_id"]), sender, int(header["member_id"])
        self.follower.stop()

        def connect(name=self.follower.name, url=self.follower.peer_url):
            path = self.cluster.authority.path(name)
            return self.enterContext(PeerConnection(
                self.leader.peer_url, ids, introduction(sender, self.slot(self.follower), url),
                tls=tls_context(path + ".crt", path + ".key")))
        return connect

    def test_only_the_certificate_of_a_member_is_accepted(self):
        connect = self.stop_follower()
        with self.subTest("another machine, which gives its true address"):
            self.cluster.authority.sign("web", extensions="of_member", host="127.0.0.9")
            self.assertIn(WRONG_CERTIFICATE, connect("web", "https://127.0.0.9:2380").rejection)
        with self.subTest("a certificate without any name"):
            self.cluster.authority.sign("nameless", subject="/O=theatre")
            self.assertIn(WRONG_CERTIFICATE, connect("nameless").rejection)
        member = connect()
        self.assertIsNone(member.rejection)
        member.announce_term(1000, self.slot(self.follower), self.slot(self.leader))
        wait_until(lambda: self.term() >= 1000)

    def test_a_removed_member_can_only_ask_whether_it_was_removed(self):
        connect = self.stop_follower()
        slot = self.slot(self.follower)
        before = connect()
        self.assertIs(before.ask_whether_removed(slot), False)
        self.cluster.etcdctl("member", "remove", f"{before.ids[1]:x}", at=self.leader)
        before.announce_term(1000, slot, self.slot(self.leader))
        self.assertIsNone(before.ask_whether_removed(slot))
        after = connect()
        self.assertIs(after.receive_news(), True)
        after.announce_term(1000, slot, self.slot(self.leader))
        self.assertIs(after.ask_whether_removed(slot), True)
        self.assertLess(self.term(), 1000)
        self.follower.start()
        self.follower.wait_until_it_says("was removed")

    def test_a_leader_that_moved_while_a_member_was_away_is_vouched_for(self):
        moved = next(one for one in self.cluster.members if one not in (self.leader, self.follower))
        self.follower.stop()
        moved_id = self.cluster.list()[moved.name][0]
        moved.peer_url = "https://127.0.0.9:" + moved.peer_url.rsplit(":", 1)[1]
        with contextlib.suppress(RuntimeError):  # it commits once the member is at its new address
            self.cluster.etcdctl("member", "update", moved_id, "--peer-urls=" + moved.peer_url,
                                 "--command-timeout=1s", at=self.leader)
        wait_until(lambda: moved.peer_url in str(self.leader.call("/v3/cluster/member/list")))
        moved.stop()
        self.cluster.authority.sign(moved.name, extensions="of_member", host="127.0.0.9")
        self.cluster.tell(moved)
        moved.start()
        while self.cluster.leader() is not moved:
            insist(lambda: self.cluster.etcdctl("move-leader", moved_id, at=self.cluster.leader()))
        self.follower.start()
        insist(lambda: self.cluster.catch_up(self.follower))

    def test_a_leader_that_joined_while_a_member_was_away_is_vouched_for(self):
        self.follower.stop()
        new = self.cluster.add("d", "--learner")  # a voter cannot be added while one is down
        added = self.cluster.list()[""][0]
        new.start()
        insist(lambda: self.cluster.etcdctl("member", "promote", added, at=self.leader))
        end = time.monotonic() + 2 * PATIENCE
        while (leader := self.cluster.leader()) is not new:
            self.assertLess(time.monotonic(), end)
            with contextlib.suppress(RuntimeError, KeyError):  # it has no vote yet
                self.cluster.etcdctl("move-leader", self.cluster.list()["d"][0], at=leader)
        self.follower.start()
        self.follower.wait_until_it_says("elected leader")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
