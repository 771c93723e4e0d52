#!/usr/bin/python3
"""What etcd's options about certificates and TLS do, at the port of gRPC and at that of HTTP.

    tls_options_test.py RAFTD
"""

import http.client
import os
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import unittest
import urllib.error
import urllib.request
from pathlib import Path

from cluster import PATIENCE, Cluster, Member, environment, free_ports
from secure_cluster import Authority, certificates

RAFTD = os.path.abspath(sys.argv[1])


class OneMember(unittest.TestCase):
    """A member with certificates and options of its own, and clients who show theirs."""

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)
        self.made = certificates(RAFTD, os.path.join(self.folder, "certs"))

    def start(self, *options):
        """It demands certificates, but for what the options say."""
        self.member = Member(self.folder, "a", *free_ports(3), scheme="https")
        shown = ["--cert-file", self.made("member.crt"), "--key-file", self.made("member.key"),
                 "--trusted-ca-file", self.made("ca.crt")]
        self.member.peer_url = self.member.peer_url.replace("https", "http")
        if "--auto-tls" in options:
            shown = []
        if "--peer-auto-tls" in options:
            self.member.peer_url = self.member.peer_url.replace("http", "https")
        self.member.command = [
            RAFTD, "--listen-client-urls", self.member.client_url, "--listen-client-http-urls",
            self.member.http_url, "--listen-peer-urls", self.member.peer_url, *shown, *options]
        self.member.start()
        self.addCleanup(self.member.stop, signal.SIGKILL)
        self.member.wait_until_it_says("elected leader")
        self.member.wait_until_it_says("serving HTTP")

    def etcdctl(self, who, *words):
        """The exit code, and what is said to who shows this certificate."""
        done = subprocess.run(
            ["etcdctl", "--endpoints", self.member.client_url, "--cacert", self.made("ca.crt"),
             "--cert", self.made(who + ".crt"), "--key", self.made(who + ".key"),
             "--dial-timeout", "10s", "--command-timeout", "10s", *words], capture_output=True,
            encoding="utf-8", env=environment(), timeout=PATIENCE, check=False)
        return done.returncode, done.stdout + done.stderr

    def ports(self):
        """Of gRPC and of HTTP."""
        return [int(url.rsplit(":")[-1]) for url in (self.member.client_url, self.member.http_url)]


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
class Names(OneMember):
    """Whose certificate it is."""

    def test_cve_2018_16886_a_common_name_is_a_user_over_grpc_and_never_over_http(self):
        self.start("--client-cert-auth")
        for words in (("user", "add", "root:pw"), ("auth", "enable"), ("put", "k", "v")):
            code, said = self.etcdctl("root", *words)
            self.assertEqual(code, 0, said)
        self.assertIn("permission denied", self.etcdctl("member", "get", "k")[1])
        self.assertEqual(self.etcdctl("member", "get", "k", "--user", "root:pw")[0], 0)
        context = ssl.create_default_context(cafile=self.made("ca.crt"))
        context.load_cert_chain(self.made("root.crt"), self.made("root.key"))
        with self.assertRaises(urllib.error.HTTPError) as over_http:
            urllib.request.urlopen(self.member.http_url + "/v3/kv/range", b'{"key": "aw=="}',
                                   timeout=PATIENCE, context=context)
        with over_http.exception as answer:
            self.assertIn(b"user name is empty", answer.read())

    def test_without_its_authority_a_port_is_shut_and_not_open(self):
        self.start()
        os.remove(self.made("ca.crt"))
        with self.assertRaises((ConnectionError, http.client.HTTPException)):
            self.member.call("/v3/kv/range", key="aw==")  # without TLS


class InvalidOptions(OneMember):
    """They stop the start."""

    def test_what_makes_no_sense_is_refused_with_a_remedy(self):
        for words, remedy in (
                (("--cipher-suites", "NULL"), "openssl ciphers -stdname"),
                (("--tls-min-version", "TLS1.1"), "TLS1.2"),
                (("--tls-min-version", "TLS1.3", "--tls-max-version", "TLS1.2"), "higher than"),
                (("--client-crl-file", "nowhere"), "set --trusted-ca-file"),
                (("--client-cert-allowed-cn", "root"), "set --trusted-ca-file"),
                (("--peer-auto-tls", "--listen-peer-urls", "https://0.0.0.0:2380"), "--insecure")):
            done = subprocess.run([RAFTD, *words], capture_output=True, encoding="utf-8",
                                  cwd=self.folder, timeout=PATIENCE, check=False)
            self.assertEqual(done.returncode, 2, words)
            self.assertIn(remedy, done.stderr)


class SelfSigned(OneMember):
    """A member that makes its certificates itself."""

    def test_it_keeps_them(self):
        self.start("--auto-tls", "--peer-auto-tls", "--self-signed-cert-validity", "2")
        shown = ssl.get_server_certificate(("127.0.0.1", self.ports()[0]))
        self.assertEqual(ssl.get_server_certificate(("127.0.0.1", self.ports()[1])), shown)
        self.member.stop()
        self.member.start()
        self.member.wait_until_it_says("serving HTTP")
        self.assertEqual(ssl.get_server_certificate(("127.0.0.1", self.ports()[0])), shown)

    def test_a_renewal_keeps_the_key(self):
        key = Path(self.folder, "data/certs/clients.key")
        certificate = key.with_suffix(".crt")
        self.start("--auto-tls", "--data-dir", "data")
        self.member.stop()
        expired = Authority(os.path.join(self.folder, "issued"), self.made).sign(
            "old", end="20210101000000Z", key=("ed25519",))
        for change in (certificate.unlink,
                       lambda: (shutil.copy(expired + ".key", key),
                                shutil.copy(expired + ".crt", certificate))):
            change()
            before = key.read_bytes()
            self.member.start()
            self.member.wait_until_it_says("serving HTTP")
            # This verifies the dates and the signature.
            ssl.get_server_certificate(("127.0.0.1", self.ports()[0]), ca_certs=certificate)
            self.member.stop()
            self.assertEqual(key.read_bytes(), before)
        key.write_text("not a key", encoding="ascii")
        self.member.start()
        self.assertEqual(self.member.ended(), 1)
        self.assertIn("cannot read a PEM private key from data/certs/", self.member.log())
        self.assertEqual(key.read_text(encoding="ascii"), "not a key")

    def test_what_it_writes_is_its_own_and_insecure_is_said_aloud(self):
        self.start("--auto-tls", "--insecure", "--data-dir", "data", "--trace", "data/trace")
        for folder, _, files in os.walk(os.path.join(self.folder, "data")):
            for name in (".", *(file for file in files if not file.endswith(".crt"))):
                self.assertEqual(os.stat(os.path.join(folder, name)).st_mode & 0o77, 0, name)
        self.assertIn("--insecure", self.member.log())

    def test_members_talk_to_each_other_with_theirs(self):
        cluster = Cluster(RAFTD, self.folder, "--peer-auto-tls")
        for member in cluster.members:
            member.peer_url = member.peer_url.replace("http", "https")
        for member in cluster.members:
            cluster.tell(member)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        cluster.start()
        cluster.leader()


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
