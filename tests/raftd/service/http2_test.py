#!/usr/bin/python3
"""HTTP/2 serves only gRPC. Any other request gets an error status, on every port.

    http2_test.py RAFTD [TEST]
"""

import json
import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from cluster import PATIENCE, b64, free_ports
from http2_client import GRPC, Http2Client
from light_client import ENDS, PING, SETTINGS, field, frame, said
from single_member import SingleMember

JSON = {"content-type": "application/json"}
NO_PUSH = b"\0\2\0\0\0\0"  # a setting
PUT = json.dumps({"key": b64("key")})
REQUESTS = (("GET", "/readyz", {}, b""), ("HEAD", "/health", {}, b""),
            ("POST", "/v3/kv/put", JSON, PUT.encode()),
            ("POST", "/v3/kv/put", JSON | {"te": "trailers"}, PUT.encode()))


class WithoutTls(SingleMember):
    """Clients that use HTTP/2 with prior knowledge. The subclass negotiates it."""

    def client(self, settings: bytes = b"") -> Http2Client:
        """A new connection to the client port."""
        return Http2Client(self.connect(self.context(["h2"]) if self.tls else None), settings)

    def assert_serves_grpc(self, client: Http2Client) -> None:
        """A read gets a response."""
        response = client.call("KV/Range", field(1, b"key"))
        self.assertTrue(response and response.status == 200 and response.body, response)

    def test_a_request_that_is_not_grpc_gets_an_error_status(self) -> None:
        self.start()
        for request in REQUESTS:
            for waits_for_settings in (False, True):
                client = self.client()
                if waits_for_settings:
                    self.assertEqual(client.next_frame()[0], SETTINGS)
                response = client.request(*request)
                self.assertIn(response and response.status, (400, 415), request)
        self.assertEqual(self.count("key"), 0)

    def test_a_grpc_client_may_call_at_once_or_after_the_settings_or_a_ping(self) -> None:
        self.start()
        self.assert_serves_grpc(self.client())
        waiting, pinging = self.client(), self.client()
        while waiting.next_frame()[:2] != (SETTINGS, ENDS):  # until its own are acknowledged
            pass
        self.assert_serves_grpc(waiting)
        pinging.connection.sendall(frame(PING, 0, 0, b"12345678"))
        while pinging.next_frame()[0] != PING:
            pass
        self.assert_serves_grpc(pinging)

    def test_a_client_may_mix_both_kinds_of_request_on_one_connection(self) -> None:
        self.start()
        client = self.client()
        for request in REQUESTS:
            self.assert_serves_grpc(client)
            response = client.request(*request)
            self.assertIn(response and response.status, (400, 415), request)
        self.assert_serves_grpc(client)

    def test_a_proxy_is_not_taken_for_the_grpc_library_behind_it(self) -> None:
        self.start()
        proxy = self.client(NO_PUSH)
        call = said(field(1, b"key"))
        proxy.send("POST", "/etcdserverpb.KV/Range", GRPC, call, agent="grpc-go/1.59.0")
        self.assertTrue(proxy.receive().body)
        self.assertIn(proxy.request(*REQUESTS[0]).status, (400, 415))

    def test_a_request_after_a_ping_is_checked(self) -> None:
        self.start()
        client = self.client()
        client.connection.sendall(frame(PING, 0, 0, b"12345678"))
        while client.next_frame()[0] != PING:
            pass
        self.assertIn(client.request(*REQUESTS[0]).status, (400, 415))

    @unittest.skipUnless(shutil.which("curl"), "curl is not installed")
    def test_curl_sees_no_success_on_any_port(self) -> None:
        scheme = "https" if self.tls else "http"
        metrics = f"{scheme}://127.0.0.1:{free_ports(1)[0]}"
        options = {"--listen-metrics-urls": metrics, "--listen-peer-urls": self.member.peer_url}
        command = ["curl", "--silent", "--noproxy", "*", "--output", "/dev/null",
                   "--write-out", "%{http_version} %{http_code}"]
        if self.tls:
            options |= {f"--peer-{name}": self.options[f"--{name}"]
                        for name in ("cert-file", "key-file", "trusted-ca-file")}
            command += ["--cacert", self.made("ca.crt"), "--cert", self.made("member.crt"),
                        "--key", self.made("member.key")]
        else:
            command.append("--http2-prior-knowledge")
        self.start(options)

        def curl(url: str, *more: str) -> str:
            return subprocess.run([*command, url, *more], capture_output=True, encoding="utf-8",
                                  timeout=PATIENCE, check=False).stdout

        for url, expected in ((self.member.client_url, "2 415"), (self.member.peer_url, "2 404")):
            self.assertEqual(curl(url + "/readyz"), expected)
            self.assertEqual(curl(url + "/v3/kv/put", "--request", "POST"), expected)
            # curl 7.88 discards a response that ends the stream before it has sent its body.
            self.assertIn(curl(url + "/v3/kv/put", "--data", PUT), (expected, "0 000"))
        self.assertEqual(self.count("key"), 0)
        # These ports have only HTTP/1, which TLS negotiates.
        for url in (self.member.http_url, metrics):
            self.assertEqual(curl(url + "/readyz"), "1.1 200" if self.tls else "0 000")


class WithTls(WithoutTls):
    """The member has an HTTPS port of its own, so the client port prefers HTTP/2."""

    tls = True


class Relays(SingleMember):
    """Without TLS, gRPC's own libraries are spared the relay, which costs throughput."""

    def relays(self) -> int:
        """The number of the member's sockets that have the name of a relay."""
        folder = Path(f"/proc/{self.member.process.pid}")
        named = {f"socket:[{line.split()[6]}]" for line
                 in (folder / "net/unix").read_text(encoding="latin-1").splitlines()
                 if "@raftd-" in line}
        return sum(os.path.basename(os.path.realpath(file)) in named
                   for file in (folder / "fd").iterdir())

    @unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
    def test_only_other_clients_get_one(self) -> None:
        self.start()
        self.put(self.channel(), b"key")
        with subprocess.Popen(["etcdctl", "--endpoints", self.member.client_url, "watch", "key",
                               "--rev", "1"], stdout=subprocess.PIPE) as watcher:
            try:
                self.assertEqual(watcher.stdout.readline(), b"PUT\n")
                self.assertEqual(self.relays(), 0)
            finally:
                watcher.kill()
        Http2Client(self.connect()).call("KV/Range", field(1, b"key"))
        self.assertEqual(self.relays(), 1)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
