#!/usr/bin/python3
"""A client on another host needs a certificate or a login, unless raftd runs with --insecure.

    anonymous_test.py RAFTD [TEST]

The test runs in a network namespace of its own.
"""

import contextlib
import http.client
import json
import os
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import private_network
from cluster import PATIENCE, Member
from grpc_client import METHODS, Client, RequestFailed, Stream, grpc
from secure_cluster import Authority, certificates

RAFTD = os.path.abspath(sys.argv[1])
REMOTE_HOSTS = private_network.enter()
REMOTE = private_network.IPV4
LOOPBACK_HOSTS = ["127.0.0.1", "::1"][:len(REMOTE_HOSTS)]
CLIENT_PORT, HTTP_PORT, PEER_PORT, PLAINTEXT_PORT = 2379, 2378, 2380, 2479
REFUSAL = "anonymous clients only on loopback.*enable-auth.*--trusted-ca-file.*--insecure"

# Enough fields to make the request of any call valid.
ANY_REQUEST = {"key": "a2V5", "name": "a2V5", "password": "p", "perm": {"key": "a2V5"},
               "peerURLs": ["https://127.0.0.1:1"], "leader": {"key": "a2V5"},
               "create_request": {"key": "a2V5"}}


def url_of(host: str, port: int = CLIENT_PORT, scheme: str = "https") -> str:
    return f"{scheme}://[{host}]:{port}" if ":" in host else f"{scheme}://{host}:{port}"


class AnonymousClients(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.file = certificates(RAFTD, os.path.join(self.folder, "certs"), *REMOTE_HOSTS)
        self.member = Member(self.folder, "a", CLIENT_PORT, PEER_PORT, HTTP_PORT)
        self.addCleanup(self.member.stop, signal.SIGKILL)
        self.identity = ""  # the client's certificate and key, without their extensions

    def start(self, *options: str) -> None:
        plaintext = [url_of(host, PLAINTEXT_PORT, "http") for host in LOOPBACK_HOSTS]
        self.member.command = [
            RAFTD, "--cert-file", self.file("member.crt"), "--key-file", self.file("member.key"),
            "--listen-client-urls", ",".join([url_of("0.0.0.0"), *plaintext]),
            "--heartbeat-interval=20", "--election-timeout=200", "--bcrypt-cost=4", *options]
        self.member.start()
        self.member.wait_until_it_says("serving HTTP")
        self.local = self.enterContext(Client(plaintext[0]))
        self.member.wait_until_it_says("elected leader")

    def client(self, host: str = REMOTE) -> Client:
        own = [self.identity + end for end in (".key", ".crt") if self.identity]
        files = (Path(name).read_bytes() for name in (self.file("ca.crt"), *own))
        return self.enterContext(Client(url_of(host), grpc.ssl_channel_credentials(*files)))

    def request(self, path: str, body: object = None, host: str = REMOTE, port: int = CLIENT_PORT,
                headers: dict[str, str] | None = None) -> http.client.HTTPResponse:
        context = ssl.create_default_context(cafile=self.file("ca.crt"))
        context.check_hostname = False
        if self.identity:
            context.load_cert_chain(self.identity + ".crt", self.identity + ".key")
        connection = http.client.HTTPSConnection(host, port, timeout=PATIENCE, context=context)
        self.addCleanup(connection.close)
        text = None if body is None else json.dumps(body)
        connection.request("POST" if text else "GET", path, text, headers or {})
        return self.enterContext(connection.getresponse())

    def enable_auth(self, host: str) -> subprocess.CompletedProcess[str]:
        Path(self.folder, "root.password").write_text("secret\n", encoding="ascii")
        return subprocess.run(
            [RAFTD, "enable-auth", "--endpoint", url_of(host), "--cacert", self.file("ca.crt")],
            cwd=self.folder, capture_output=True, encoding="utf-8", timeout=PATIENCE, check=False)

    def watch(self, client: Client, metadata: list[tuple[str, str]]) -> Stream:
        stream = self.enterContext(client.stream("Watch", metadata))
        stream.send(create_request={"key": b"key"})
        self.assertFalse(stream.receive().canceled)
        return stream

    def assert_served(self, host: str) -> None:
        client = self.client(host)
        watch = self.watch(client, [])
        client.call("Put", key=b"key")
        self.assertTrue(watch.receive().events)
        for port in (CLIENT_PORT, HTTP_PORT):
            self.assertEqual(self.request("/v3/kv/put", ANY_REQUEST, host, port).status, 200)
            for page in ("/members", "/trace"):
                self.assertEqual(self.request(page, None, host, port).status, 200)
            self.assertNotEqual(self.request("/", None, host, port).status, 403)

    def test_every_grpc_call_is_refused(self) -> None:
        self.start()
        valid = {"Put": {"key": b"k"}, "Range": {"key": b"k"}, "DeleteRange": {"key": b"k"},
                 "Unlock": {"key": b"k"}, "UserAdd": {"name": "root", "password": "p"},
                 "RoleGrantPermission": {"perm": {"key": b"k"}},
                 "MemberAdd": {"peerURLs": ["https://127.0.0.1:1"]},
                 "MemberUpdate": {"peerURLs": ["https://127.0.0.1:1"]}}
        # Neither a made-up token nor the gateway's metadata changes that.
        claims = [("token", "x"), ("raftd-loopback", "true"), ("raftd-certificate", "true")]
        for host in REMOTE_HOSTS:
            client = self.client(host)
            for metadata in ([], claims):
                for name in METHODS.keys() - {"Authenticate", "AuthStatus", "Watch"}:
                    with self.subTest(host=host, call=name, metadata=metadata), \
                            self.assertRaisesRegex(RequestFailed, "PERMISSION_DENIED.*" + REFUSAL):
                        client.call(name, metadata, **valid.get(name, {}))
                with client.stream("Watch", metadata) as watch:
                    watch.send(create_request={"key": b"k"})
                    self.assertRegex(watch.receive().cancel_reason, REFUSAL)
        self.assertRegex(self.member.log(), f"refused a call.*{REMOTE}.*{REFUSAL}")

    def test_every_json_call_and_the_status_page_are_refused(self) -> None:
        self.start()
        paths = {path for path, methods in json.load(self.request("/openapi.json"))["paths"].items()
                 if "post" in methods} - {"/v3/auth/authenticate", "/v3/auth/status"}
        self.assertLessEqual({"/v3/maintenance/snapshot", "/v3/election/observe"}, paths)
        for path in paths:
            with self.subTest(path):
                self.assertRegex(self.request(path, ANY_REQUEST).readline().decode(), REFUSAL)
        claims = {"Grpc-Metadata-Raftd-Loopback": "true", "Host": "localhost"}
        mapped = ["::ffff:" + REMOTE] if len(REMOTE_HOSTS) > 1 else []
        for host in REMOTE_HOSTS + mapped:
            for port in (CLIENT_PORT, HTTP_PORT):
                for path in ("/v3/kv/range", "/", "/members", "/trace"):
                    body = ANY_REQUEST if path.startswith("/v3") else None
                    response = self.request(path, body, host, port, claims)
                    self.assertEqual(response.status, 403, (host, port, path))
                    self.assertRegex(response.read().decode(), REFUSAL)

    def test_health_checks_and_metrics_need_no_login(self) -> None:
        self.start()
        for path in ("/health", "/livez", "/readyz", "/metrics", "/version"):
            self.assertEqual(self.request(path).status, 200, path)

    def test_loopback_clients_are_served(self) -> None:
        self.start()
        for host in LOOPBACK_HOSTS:
            self.assert_served(host)
            with Client(url_of(host, PLAINTEXT_PORT, "http")) as plaintext:
                plaintext.call("Put", key=b"key")

    def test_a_certificate_is_enough_even_without_a_user_name(self) -> None:
        authority = Authority(os.path.join(self.folder, "issued"), self.file)
        self.identity = authority.sign("nameless", subject="/O=clients")
        self.start("--trusted-ca-file", self.file("ca.crt"))
        for host in REMOTE_HOSTS:
            self.assert_served(host)

    def test_a_certificate_that_is_not_verified_is_not_enough(self) -> None:
        self.identity = self.file("root")
        self.start()
        self.assertRegex(self.client().attempt("Range", key=b"key").message, REFUSAL)
        self.assertEqual(self.request("/members").status, 403)

    def test_insecure_serves_every_client(self) -> None:
        self.start("--insecure")
        for host in REMOTE_HOSTS:
            self.assert_served(host)

    def test_passwords_are_set_up_over_loopback(self) -> None:
        self.start()
        self.assertIn("clients on other hosts must log in", self.member.log())
        self.assertIn("Run this on a member's host", self.enable_auth(REMOTE).stderr)
        self.assertEqual(self.enable_auth("127.0.0.1").returncode, 0)
        client = self.client()
        self.assertEqual(client.attempt("Put", key=b"key").message,
                         "etcdserver: user name is empty")
        token = client.call("Authenticate", name="root", password="secret").token
        client.call("Put", [("token", token)], key=b"key")
        headers = {"Authorization": token}
        self.assertEqual(self.request("/v3/kv/put", ANY_REQUEST, headers=headers).status, 200)
        self.assertNotEqual(self.request("/").status, 403)

    def test_open_streams_end_when_authentication_is_turned_off(self) -> None:
        self.start()
        self.assertEqual(self.enable_auth("127.0.0.1").returncode, 0)
        client = self.client()
        token = client.call("Authenticate", name="root", password="secret").token
        login, headers = [("token", token)], {"Authorization": token}
        watch, local_watch = self.watch(client, login), self.watch(self.local, login)
        lease = client.call("LeaseGrant", login, TTL=600).ID
        renewals = self.enterContext(client.stream("LeaseKeepAlive", login))
        renewals.send(ID=lease)
        self.assertEqual(renewals.receive().TTL, 600)
        client.call("Put", login, key=b"election/1")
        observer = self.request("/v3/election/observe", {"name": "ZWxlY3Rpb24="}, headers=headers)
        self.assertIn(b'"kv"', observer.readline())
        feed = self.request("/trace", headers=headers)
        self.assertEqual(feed.status, 200)

        client.call("AuthDisable", login)
        self.local.call("Put", key=b"key", value=b"confidential")
        self.assertTrue(local_watch.receive().events)
        self.assertRegex(watch.receive().cancel_reason, REFUSAL)
        self.assertRegex(observer.readline().decode(), REFUSAL)
        renewals.send(ID=lease)
        self.assertRaisesRegex(RequestFailed, REFUSAL, renewals.receive)
        self.assertRegex(client.attempt("Range", login, key=b"key").message, REFUSAL)
        with contextlib.suppress(http.client.IncompleteRead):  # the member closes the connection
            for line in feed:
                self.assertNotIn(b"confidential", line)

    def test_the_peer_port_needs_a_certificate(self) -> None:
        peer = ("--peer-cert-file", self.file("member.crt"),
                "--peer-key-file", self.file("member.key"))
        trust = ("--peer-trusted-ca-file", self.file("ca.crt"))
        for scheme, options in (("http", ()), ("https", ("--peer-auto-tls",)), ("https", peer),
                                ("http", peer + trust)):
            done = subprocess.run(
                [RAFTD, "--listen-peer-urls", url_of(REMOTE, PEER_PORT, scheme), *options],
                cwd=self.folder, capture_output=True, timeout=PATIENCE, check=False)
            self.assertEqual(done.returncode, 2, options)
            self.assertIn(b"--peer-trusted-ca-file", done.stderr)
        self.start("--listen-peer-urls", url_of(REMOTE, PEER_PORT), *peer, *trust)
        context = ssl.create_default_context(cafile=self.file("ca.crt"))
        with self.assertRaisesRegex(ssl.SSLError, "(?i)certificate.required"), \
                socket.create_connection((REMOTE, PEER_PORT), PATIENCE) as connection, \
                context.wrap_socket(connection, server_hostname=REMOTE) as encrypted:
            encrypted.recv(1)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
