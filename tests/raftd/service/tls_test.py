#!/usr/bin/python3
"""Members, clients and browsers show who they are, and strangers are refused at every port.

    tls_test.py RAFTD
"""

import contextlib
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path

from cluster import PATIENCE, Member, free_ports
from secure_cluster import SecureCluster, certificates

RAFTD = os.path.abspath(sys.argv[1])
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes(3) + b"\x04" + bytes(5)


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
class Strangers(unittest.TestCase):
    """Who has no certificate, or another's, gets nowhere."""

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.ours = staticmethod(certificates(RAFTD, os.path.join(cls.folder, "ours")))
        cls.cluster = SecureCluster(RAFTD, cls.folder, cls.ours)
        cls.addClassCleanup(cls.cluster.stop, signal.SIGKILL)
        cls.cluster.start()
        cls.cluster.leader()
        cls.member = cls.cluster.members[0]
        cls.member.wait_until_it_says("serving HTTP")
        # Their time runs while the other tests do.
        cls.silent = [cls.enterClassContext(socket.create_connection(
                          ("127.0.0.1", int(url.rsplit(":", 1)[1])), timeout=3 * PATIENCE))
                      for url in 2 * (cls.member.client_url, cls.member.peer_url,
                                      cls.member.http_url)]
        for one in cls.silent[3:]:
            one.sendall(b"\x16\x03\x01\x02")  # the start of a handshake

    def test_ghsa_6vch_q96h_7gc3_a_handshake_does_not_wait_for_ever(self):
        for one in self.silent:
            with contextlib.suppress(ConnectionError):
                self.assertEqual(one.recv(1), b"")

    def test_who_shows_a_certificate_is_served(self):
        self.cluster.etcdctl("put", "greeting", "hello")
        for member in self.cluster.members:
            self.assertEqual(self.cluster.etcdctl("get", "greeting", at=member), "greeting\nhello")

    def test_a_client_is_no_member(self):
        # The same authority has signed its certificate, and it names no machine.
        port = free_ports(3)
        spy = Member(self.folder, "spy", *port, scheme="https")
        one = self.cluster.members[0]
        shown = ["--peer-cert-file", self.ours("root.crt"), "--peer-key-file",
                 self.ours("root.key"), "--peer-trusted-ca-file", self.ours("ca.crt")]
        spy.client_url, spy.http_url = [url.replace("https", "http")
                                        for url in (spy.client_url, spy.http_url)]
        spy.command = [RAFTD, "--name", "spy", "--initial-cluster",
                       f"spy={spy.peer_url},a={one.peer_url}", "--initial-cluster-state",
                       "existing", "--listen-client-urls", spy.client_url, "--listen-peer-urls",
                       spy.peer_url, "--listen-client-http-urls", spy.http_url, *shown]
        spy.start()
        self.addCleanup(spy.stop, signal.SIGKILL)
        spy.wait_until_it_says("the certificate is not that of a member")
        spy.wait_until_it_says("Check --peer-cert-file.")


class Relay:
    """Stands before a member's port, and remembers what each caller has said."""

    def __init__(self, port, behind):
        self.behind, self.said = behind, []
        self.listener = socket.create_server(("127.0.0.1", port))
        self.sockets = [self.listener]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        """One caller after the other."""
        with contextlib.suppress(OSError):
            while True:
                caller, _ = self.listener.accept()
                self.sockets.append(caller)
                with contextlib.suppress(ConnectionError):
                    member = socket.create_connection(("127.0.0.1", self.behind))
                    self.sockets.append(member)
                    self.said.append(bytearray())
                    for way in ((caller, member, self.said[-1]), (member, caller, bytearray())):
                        threading.Thread(target=self.pass_on, args=way, daemon=True).start()

    @staticmethod
    def pass_on(one, other, said):
        """What the one says, until he hangs up."""
        with contextlib.suppress(OSError):
            while words := one.recv(1 << 16):
                said += words
                other.sendall(words)
            other.shutdown(socket.SHUT_WR)

    def close(self):
        """Hangs up on everybody."""
        for one in self.sockets:
            one.close()


class Overheard(SecureCluster):
    """Somebody hears what is said to the first member."""

    def meet(self, member):
        if member is self.members[0] and member.peer_url.startswith("https"):
            (port,) = free_ports(1)
            self.relay = Relay(int(member.peer_url.rsplit(":", 1)[1]), port)
            member.heard_at = f"https://127.0.0.1:{port}"


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
class BetweenMembers(unittest.TestCase):
    """Who sits on the line learns nothing, and cannot say anything."""

    def setUp(self):
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        self.cluster = Overheard(RAFTD, folder, certificates(RAFTD, os.path.join(folder, "certs")))
        self.addCleanup(self.cluster.stop, signal.SIGKILL)
        self.addCleanup(self.cluster.relay.close)

    def test_what_a_member_has_said_cannot_be_said_again(self):
        self.cluster.start()
        self.cluster.leader()
        self.cluster.etcdctl("put", "secret", "hello")
        self.cluster.etcdctl("get", "secret", at=self.cluster.members[0])  # so it has been told
        said = bytes(max(self.cluster.relay.said, key=len))
        self.assertGreater(len(said), 1000)
        self.assertNotIn(b"secret", said)
        port = int(self.cluster.members[0].heard_at.rsplit(":", 1)[1])
        with socket.create_connection(("127.0.0.1", port), timeout=PATIENCE) as again:
            with contextlib.suppress(ConnectionError):
                again.sendall(said)
                while again.recv(1 << 16):
                    pass  # until it is hung up on
        self.assertEqual(self.cluster.etcdctl("get", "secret"), "secret\nhello")

    def test_nobody_talks_a_member_out_of_encryption(self):
        first, second, _ = self.cluster.members
        port = int(second.peer_url.rsplit(":", 1)[1])
        with socket.create_server(("127.0.0.1", port)) as listener:
            listener.settimeout(PATIENCE)
            first.start()
            for _ in range(2):  # it does not think better of it
                caller, _ = listener.accept()
                with caller:
                    caller.settimeout(PATIENCE)
                    self.assertEqual(caller.recv(2), b"\x16\x03")
                    with contextlib.suppress(ConnectionError):
                        caller.sendall(PREFACE[24:])  # as who speaks HTTP/2 without it


class Certificates(unittest.TestCase):
    """What a member says of certificates that are no good."""

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)
        self.made = certificates(RAFTD, os.path.join(self.folder, "certs"))

    def said(self, certificate, key, *options):
        """What a member says that is given these."""
        done = subprocess.run(
            [RAFTD, "--cert-file", certificate, "--key-file", key, *options], capture_output=True,
            encoding="utf-8", cwd=self.folder, timeout=PATIENCE, check=False)
        self.assertEqual(done.returncode, 2)
        return done.stderr

    def test_certs_never_replaces_or_mixes_up_a_ca(self):
        other = certificates(RAFTD, os.path.join(self.folder, "other"))
        with open(self.made("ca.crt"), "rb") as file:
            ca = file.read()
        for damage in (lambda: shutil.copy(other("ca.key"), self.made("ca.key")),
                       lambda: os.remove(self.made("ca.key"))):
            damage()
            done = subprocess.run([RAFTD, "certs", os.path.join(self.folder, "certs")], check=False,
                                  capture_output=True, encoding="utf-8", timeout=PATIENCE)
            self.assertEqual(done.returncode, 1)
            self.assertIn("Restore both files", done.stderr)
            with open(self.made("ca.crt"), "rb") as file:
                self.assertEqual(file.read(), ca)

    def contents(self):
        return {file.name: os.readlink(file) if file.is_symlink() else file.read_bytes()
                for file in Path(self.made("")).iterdir()}

    def check_certs_changes_nothing(self, reason, launcher=()):
        before = self.contents()
        done = subprocess.run([*launcher, RAFTD, "certs", os.path.join(self.folder, "certs")],
                              check=False, capture_output=True, encoding="utf-8", timeout=PATIENCE)
        self.assertEqual(done.returncode, 1)
        self.assertIn(reason, done.stderr)
        self.assertEqual(self.contents(), before)

    def test_certs_overwrites_nothing_that_its_ca_did_not_issue(self):
        other = certificates(RAFTD, os.path.join(self.folder, "other"))
        for name in ("member.key", "member.crt", "root.key", "root.crt"):
            with self.subTest(name, beside="the CA"):
                own = Path(self.made(name)).read_bytes()
                shutil.copy(other(name), self.made(name))
                self.check_certs_changes_nothing("no CA that issued it")
                Path(self.made(name)).write_bytes(own)
        with self.subTest(beside="another CA"):
            for name in ("ca.crt", "ca.key"):
                shutil.copy(other(name), self.made(name))
            self.check_certs_changes_nothing("member.key exists")
        for name in ("member.key", "member.crt", "root.key", "root.crt"):
            with self.subTest(name, beside="nothing"):
                shutil.rmtree(self.made(""))
                os.mkdir(self.made(""))
                shutil.copy(other(name), self.made(name))
                self.check_certs_changes_nothing(name + " exists")

    def test_certs_does_not_replace_a_dangling_link_to_a_key(self):
        for name in ("ca.key", "member.key", "root.key"):
            with self.subTest(name):
                shutil.rmtree(self.made(""))
                os.mkdir(self.made(""))
                os.symlink("../not-mounted/" + name, self.made(name))
                self.check_certs_changes_nothing(name)

    def test_certs_keeps_the_old_keys_if_it_cannot_write(self):
        self.check_certs_changes_nothing(
            "cannot write", ["sh", "-c", 'trap "" XFSZ; ulimit -f 0; exec "$@"', "sh"])

    def test_certs_renews_what_its_ca_issued(self):
        for missing in ((), ("member.key",), ("member.key", "member.crt")):
            before = self.contents()
            for name in missing:
                os.remove(self.made(name))
            certificates(RAFTD, self.made(""))
            changed = {name for name, bytes_ in self.contents().items() if bytes_ != before[name]}
            self.assertEqual(changed, {"member.crt", "member.key", "root.crt", "root.key"})
            self.assertEqual(os.stat(self.made("member.key")).st_mode & 0o777, 0o600)
            self.assertEqual(os.stat(self.made("member.crt")).st_mode & 0o777, 0o644)

    def test_certs_does_not_take_an_unreachable_ca_for_a_missing_one(self):
        for name in ("ca.crt", "ca.key"):
            os.remove(self.made(name))
            os.symlink(name, self.made(name))  # a loop, so that stat fails
        self.check_certs_changes_nothing("must be a CA certificate and its key")

    def test_a_key_that_others_can_read_is_refused(self):
        os.chmod(self.made("member.key"), 0o644)
        said = self.said(self.made("member.crt"), self.made("member.key"))
        self.assertIn("all users can read or write the private key", said)

    def test_a_key_of_another_certificate_is_refused(self):
        self.assertIn("is not the key of", self.said(self.made("member.crt"),
                                                     self.made("root.key")))

    def test_a_file_that_is_none_is_named(self):
        self.assertIn("missing.crt", self.said("missing.crt", self.made("member.key")))

    def test_an_authority_that_cannot_be_read_is_named(self):
        self.assertIn("missing.crt", self.said(self.made("member.crt"), self.made("member.key"),
                                               "--trusted-ca-file", "missing.crt"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
