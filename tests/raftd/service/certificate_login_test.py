#!/usr/bin/python3
"""A client certificate's common name identifies a user only with --client-cert-auth.

    certificate_login_test.py RAFTD [TEST]
"""

import os
import shutil
import signal
import sys
import tempfile
import unittest
from pathlib import Path

from cluster import Cluster, insist
from grpc_client import Client, Error, grpc
from secure_cluster import Authority, certificates

RAFTD = os.path.abspath(sys.argv[1])


class CertificateOfRoot(unittest.TestCase):
    def connect(self, *options):
        """A client with root's certificate, at a new member that has authentication enabled."""
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        path = certificates(RAFTD, os.path.join(folder, "certs"))
        cluster = Cluster(RAFTD, folder, "--cert-file", path("member.crt"),
                          "--key-file", path("member.key"), "--trusted-ca-file", path("ca.crt"),
                          "--bcrypt-cost", "4", *options, size=1)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        (member,) = cluster.members
        member.client_url = member.client_url.replace("http:", "https:")
        cluster.tell(member)
        member.start()

        self.url = member.client_url
        self.authority = Authority(os.path.join(folder, "issued"), path)
        client = self.client_with(path("root"))
        insist(lambda: client.call("Put", key=b"key"))
        client.call("UserAdd", name="root", password="secret")
        client.call("RoleAdd", name="root")
        client.call("UserGrantRole", user="root", role="root")
        client.call("AuthEnable")
        return client

    def client_with(self, identity):
        """`identity` is the path of a certificate and its key, without their extensions."""
        files = [Path(name).read_bytes()
                 for name in (self.authority.authority, identity + ".key", identity + ".crt")]
        return self.enterContext(Client(self.url, grpc.ssl_channel_credentials(*files)))

    @unittest.skipUnless(shutil.which("openssl"), "openssl is not installed")
    def test_the_user_is_the_whole_of_the_last_common_name(self):
        self.connect("--client-cert-auth")
        utf8, bmp, bit_string = b"\x0c\x08", b"\x1e\x08", b"\x03\x08"  # a type and a length
        table = (("/CN=Users/CN=root", None, True), ("/CN=root/CN=guest", None, False),
                 ("/CN=root/O=team", None, True), ("/O=root", None, False),
                 ("/CN=ROOT", None, False),
                 ("/CN=12345678", bmp + "root".encode("utf-16-be"), True),
                 ("/CN=12345678", bmp + b"root\0\0\0x", False),
                 ("/CN=12345678", utf8 + b"root\0.me", False),
                 ("/CN=root/CN=12345678", bit_string + b"\0no text", False))
        for number, (subject, encoded, is_root) in enumerate(table):
            with self.subTest(subject=subject, encoded=encoded):
                identity = self.authority.sign(str(number), subject=subject)
                if encoded:
                    self.authority.alter(identity, utf8 + b"12345678", encoded)
                result = self.client_with(identity).attempt("UserList")
                self.assertEqual(not isinstance(result, Error), is_root, result)
                self.assertNotIn("UNAVAILABLE", str(result))  # the handshake must have succeeded

    def test_logs_in_with_the_flag(self):
        self.assertEqual(self.connect("--client-cert-auth").call("Range", key=b"key").count, 1)

    def test_needs_a_token_without_the_flag(self):
        anonymous = Error("INVALID_ARGUMENT", "etcdserver: user name is empty")
        for options in ([], ["--client-cert-auth=false"]):
            client = self.connect(*options)
            self.assertEqual(client.attempt("Range", key=b"key"), anonymous)
            self.assertEqual(client.attempt("Put", key=b"key"), anonymous)
            token = client.call("Authenticate", name="root", password="secret").token
            self.assertEqual(client.call("Range", [("token", token)], key=b"key").count, 1)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
