#!/usr/bin/python3
"""gRPC and HTTP on the client port: routing, closing, certificates, JSON, and names in the log.

    client_port_test.py RAFTD
"""

import contextlib
import json
import os
import shutil
import socket
import ssl
import subprocess
import sys
import time
import unittest
from pathlib import Path

from cluster import PATIENCE, b64, free_ports, wait_until
from light_client import SETTINGS, frame
from secure_cluster import Authority
from single_member import MEBIBYTE, SingleMember, post, read_all, read_until

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0)
GET = b"GET /version HTTP/1.1\r\nHost: a\r\n\r\n"


class WithoutTls(SingleMember):
    """Behavior that must be the same with TLS, which the subclass adds."""

    def test_the_client_port_serves_both_protocols_and_the_http_port_still_works(self):
        self.start()
        self.put(self.channel(), b"key", b"value")
        for port in (self.port, self.member.http_port):
            self.assertEqual(self.get("/health", port=port)[0], 200)
            _, body = self.exchange(post("/v3/kv/range", {"key": b64("key")}), port=port)
            self.assertEqual(json.loads(body)["kvs"][0]["value"], b64("value"))

    def test_the_client_port_serves_http_without_an_http_port(self):
        self.start({"--listen-client-http-urls": "none"})
        self.assertEqual(self.get("/health")[0], 200)
        self.assertEqual(self.member.stop(), 0)

    def test_a_half_closed_request_gets_its_response(self):
        self.start()
        lease = self.call("/v3/lease/grant", TTL=60)["ID"]
        for request, expected in ((GET, b"etcdserver"),
                                  (post("/v3/kv/put", {"key": b64("key")}), b'"revision":"2"'),
                                  (post("/v3/lease/keepalive", {"ID": lease}), b'"TTL":"60"')):
            connection = self.send(request)
            socket.socket.shutdown(connection, socket.SHUT_WR)  # keeps the TLS layer
            self.assertIn(expected, read_until(connection, expected))

    def close_cleanly(self, connection):
        """With TLS, sends close_notify and leaves the socket open."""
        if not self.tls:
            connection.close()
            return
        connection.setblocking(False)
        with contextlib.suppress(ssl.SSLError):
            connection.unwrap()

    def test_an_abandoned_request_leaves_the_queue_of_its_lock_or_election(self):
        self.start()
        for path in ("/v3/lock/lock", "/v3/election/campaign"):
            holder, waiter = (self.call("/v3/lease/grant", TTL=600)["ID"] for _ in range(2))
            self.call(path, name=b64(path), lease=holder)
            connection = self.send(post(path, {"name": b64(path), "lease": waiter}))
            wait_until(lambda: self.count(path) == 2)
            self.close_cleanly(connection)
            wait_until(lambda: self.count(path) == 1)

    def test_an_abandoned_watch_releases_its_connection(self):
        self.start()
        before = self.open_files()
        watches = [self.send(post("/v3/watch", {"create_request": {"key": b64("quiet")}}))
                   for _ in range(20)]
        for connection in watches:
            read_until(connection, b'"created":true')
        self.assertGreater(self.open_files(), before + 15)
        for connection in watches:
            self.close_cleanly(connection)
        wait_until(lambda: self.open_files() < before + 5)

    def test_http_1_0_gets_no_chunks(self):
        self.start()
        lease = self.call("/v3/lease/grant", TTL=60)["ID"]
        response = read_all(self.send(post("/v3/lease/keepalive", {"ID": lease}, version="1.0")))
        header, body = response.split(b"\r\n\r\n", 1)
        self.assertTrue(header.startswith(b"HTTP/1.0 200 OK"), header)
        self.assertEqual(json.loads(body)["result"]["TTL"], "60")

    def test_connections_have_a_tcp_keepalive_of_30_seconds(self):
        self.start()
        self.put(self.channel(), b"key")
        read_until(self.send(GET), b"etcdserver")

        def timers():
            """Those of the member's established connections. Kind 2 is the keepalive timer."""
            lines = Path("/proc/net/tcp").read_text(encoding="ascii").splitlines()[1:]
            return [[int(part, 16) for part in row[5].split(":")] for row in map(str.split, lines)
                    if row[1] == f"0100007F:{self.port:04X}" and row[3] == "01"]
        wait_until(lambda: [kind for kind, _ in timers()] == [2, 2])
        for _, ticks in timers():
            self.assertLessEqual(ticks, 30 * os.sysconf("SC_CLK_TCK"))

    def test_a_body_over_the_limit_is_rejected_and_logged(self):
        self.start()
        status, body = self.exchange(post("/v3/kv/put", "x" * (7 * MEBIBYTE)))
        self.assertEqual((status, json.loads(body)["message"]),
                         (413, "etcdserver: request is too large"))
        self.assertIn("its body exceeds the limit", self.member.log())


class WithTls(WithoutTls):
    """Also the choice of protocol by ALPN, and the rules for client certificates."""

    tls = True

    def protocol(self, alpn, request, identity="root"):
        """Which server responds, or None if the client is rejected."""
        try:
            first = self.send(request, context=self.context(alpn, identity)).recv(100)
        except (ssl.SSLError, ConnectionError):
            return None
        return {b"HT": "http", b"\0\0": "grpc"}.get(first[:2])

    def assert_admitted(self, identity, admitted):
        """For both protocols."""
        found = [self.protocol(["h2"], PREFACE, identity),
                 self.protocol(["http/1.1"], GET, identity)]
        self.assertEqual(found, ["grpc", "http"] if admitted else [None, None], identity)

    def test_the_alpn_list_or_else_the_first_bytes_select_the_protocol(self):
        self.start({"--listen-client-http-urls": "none"})
        for alpn in (["h2"], ["grpc-exp", "h2"], ["h2", "http/1.1"], ["http/1.1", "h2"], []):
            self.assertEqual(self.protocol(alpn, PREFACE), "grpc", alpn)
        for alpn in ([], ["http/1.1"], ["h2", "http/1.1"], ["http/1.0"]):
            self.assertEqual(self.protocol(alpn, GET), "http", alpn)

    def test_a_proxy_that_offers_both_versions_gets_h2_if_http_has_its_own_tls_port(self):
        def selected(alpn, port=None):
            return self.connect(self.context(alpn), port=port).selected_alpn_protocol()
        self.start()
        for alpn in (["h2", "http/1.1"], ["http/1.1", "h2"]):
            self.assertEqual(selected(alpn), "h2")
            self.assertEqual(self.protocol(alpn, PREFACE), "grpc")
            self.assertEqual(selected(alpn, self.member.http_port), "http/1.1")
        for alpn in (["http/1.1"], []):
            self.assertEqual(self.protocol(alpn, GET), "http")
        self.member.stop()
        # Remote HTTP clients cannot use a plaintext loopback port.
        self.start({"--listen-client-http-urls": self.member.http_url.replace("https", "http")})
        self.assertIsNone(selected(["h2", "http/1.1"]))

    def test_plaintext_loopback_urls_may_stand_beside_https(self):
        plain, plain_http = free_ports(2)
        self.start({
            "--listen-client-urls": f"http://127.0.0.1:{plain},{self.member.client_url}",
            "--listen-client-http-urls": f"http://127.0.0.1:{plain_http},{self.member.http_url}",
            "--client-cert-auth": "true"})
        self.assert_admitted("root", True)
        self.assert_admitted(None, False)
        self.assertEqual(self.get("/version", port=self.member.http_port)[0], 200)
        for port in (self.port, self.member.http_port):
            for request in (GET, PREFACE):
                connection = self.connect_tcp(port=port)
                connection.sendall(request)
                with contextlib.suppress(ConnectionError):
                    self.assertNotIn(connection.recv(2), (b"HT", b"\0\0"))
        (listed,) = self.call("/v3/cluster/member/list")["members"]
        self.assertEqual(listed["clientURLs"], [self.member.client_url])

        self.tls, self.port = False, plain
        self.put(self.channel(), b"key")
        self.assertEqual(self.count("key"), 1)
        self.assertEqual(self.get("/version", port=plain_http)[0], 200)
        self.call("/v3/auth/user/add", name="root", password="secret")
        self.call("/v3/auth/user/grant", user="root", role="root")
        self.call("/v3/auth/enable")
        self.assertRaisesRegex(Exception, "user name is empty", self.put, self.channel(), b"key")

    def test_the_ipv4_wildcard_accepts_ipv6_connections(self):
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            self.skipTest("this machine has no IPv6 loopback address")
        ports = dict(zip(("client", "client-http", "metrics", "peer"), [self.port, *free_ports(3)]))
        urls = {f"--listen-{name}-urls": f"https://0.0.0.0:{port}" for name, port in ports.items()}
        peer_tls = {f"--peer-{name}": self.options[f"--{name}"]
                    for name in ("cert-file", "key-file", "trusted-ca-file")}
        both = {"--listen-client-urls": f"https://0.0.0.0:{self.port},https://[::1]:{self.port}"}
        for options in (urls | peer_tls, urls | peer_tls | both):
            self.start(options)
            for host in ("127.0.0.1", "::1"):
                self.put(self.channel("[::1]" if host == "::1" else host), b"key")
                self.connect(host=host, port=ports["peer"])
                for name in ("client", "client-http", "metrics"):
                    self.assertEqual(self.get("/livez", host=host, port=ports[name])[0], 200)
            self.assertEqual(self.member.stop(), 0)

    def test_a_client_hello_may_arrive_in_small_records(self):
        self.start()
        incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        client = self.context(["h2"]).wrap_bio(incoming, outgoing)
        self.assertRaises(ssl.SSLWantReadError, client.do_handshake)
        hello = outgoing.read()[5:]
        connection = self.connect_tcp()
        for at in range(0, len(hello), 100):
            part = hello[at:at + 100]
            connection.sendall(bytes([22, 3, 1, 0, len(part)]) + part)
            time.sleep(0.01)
        while client.version() is None:
            received = connection.recv(1 << 16)
            self.assertTrue(received)
            incoming.write(received)
            with contextlib.suppress(ssl.SSLWantReadError):
                client.do_handshake()
            connection.sendall(outgoing.read())
        self.assertEqual(client.selected_alpn_protocol(), "h2")

    def test_both_protocols_trust_the_given_authority_with_a_self_signed_certificate(self):
        self.start({"--cert-file": None, "--key-file": None, "--auto-tls": "true"})
        self.assert_admitted("root", True)
        self.assert_admitted(None, False)

    def write_forged_list(self, path):
        """An empty CRL with the authority's name on it and a broken signature."""
        forger = Authority(os.path.join(self.folder, "forger"), self.made)
        forger.write_list(forger.path("lists"))
        forger.openssl("crl", "-in", forger.path("lists/revoked.pem"), "-outform", "DER",
                       "-out", forger.path("list.der"))
        der = Path(forger.path("list.der")).read_bytes()
        Path(self.folder, path).parent.mkdir(exist_ok=True)
        Path(self.folder, path).write_bytes(der[:-1] + bytes([der[-1] ^ 1]))

    def test_a_forged_revocation_list_stops_the_start(self):
        self.write_forged_list("lists/revoked.pem")
        for option in ({"--client-crl-file": "lists/revoked.pem"}, {"--crl-dir": "lists"}):
            self.launch(option)
            self.assertEqual(self.member.ended(), 2)
            self.member.wait_until_it_says("lists/revoked.pem is not signed by a certificate in")


class Listening(SingleMember):
    """Addresses, and connections whose protocol is not known yet."""

    def test_a_slow_start_is_routed_and_a_silent_one_times_out(self):
        self.start()
        silent = [self.send(start) for start in (b"", b"P", PREFACE[:15])]
        for request, first_bytes in ((PREFACE, b"\0\0"), (post("/v3/kv/range", {}), b"HT")):
            connection = self.send(request[:1])
            time.sleep(0.05)
            connection.sendall(request[1:])
            self.assertEqual(connection.recv(2), first_bytes)
        for connection in silent:
            with contextlib.suppress(ConnectionResetError):
                self.assertEqual(connection.recv(1), b"")

    def test_the_default_http_port_is_below_the_client_port(self):
        below = self.enterContext(socket.socket())
        while True:
            (self.port,) = free_ports(1)
            with contextlib.suppress(OSError):
                below.bind(("127.0.0.1", self.port - 1))
                break
        below.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.start({"--listen-client-urls": f"http://127.0.0.1:{self.port}",
                    "--listen-client-http-urls": None})
        self.assertEqual(self.get("/health", port=self.port - 1)[0], 200)

    def test_every_local_address_of_a_name_is_bound(self):
        library = os.path.join(self.folder, "many_addresses.so")
        subprocess.run([shutil.which("cc"), "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", library,
                        Path(__file__).with_name("many_addresses.c")], check=True, timeout=PATIENCE)
        self.member.variables = {
            "LD_PRELOAD": library,
            "ASAN_OPTIONS": os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"}
        self.start({"--listen-client-urls": f"http://localhost:{self.port}",
                    "--listen-client-http-urls": f"http://localhost:{self.member.http_port}"})
        for host in ("127.0.0.1", "127.0.0.2"):
            self.put(self.channel(host), b"key")
            self.assertEqual(self.get("/health", host=host, port=self.member.http_port)[0], 200)

    def test_a_page_cannot_read_the_trace_by_dns_rebinding(self):
        self.start({"--listen-client-http-urls": "none"})
        self.assertEqual(self.exchange(b"GET /trace HTTP/1.1\r\nHost: example.org\r\n\r\n")[0], 403)

    def test_an_idle_member_keeps_a_thread_that_reads_grpc_requests(self):
        self.start()
        threads = [task for task in Path(f"/proc/{self.member.process.pid}/task").glob("*/comm")
                   if task.read_text(encoding="ascii") == "nexting_thread\n"]
        if not threads:
            self.skipTest("this gRPC has no callback threads that sleep")
        channel = self.channel()

        def all_fall_asleep():
            for _ in range(10):  # so that their timeouts start together
                self.put(channel, b"key")
            for _ in range(65):
                if all("nanosleep" in one.with_name("wchan").read_text(encoding="ascii")
                       for one in threads):
                    return True
                time.sleep(0.02)
            return False
        # One stall of the machine can have the same effect.
        self.assertLessEqual(sum(all_fall_asleep() for _ in range(5)), 1)

    def test_the_startup_check_finds_the_header_guard(self):
        self.start()
        self.assertNotIn("header guard", self.member.log())


class Json(SingleMember):
    """The gateway accepts and rejects what etcd's does."""

    def assert_rejected(self, path, body, words, headers=""):
        """With status 400 and these words."""
        status, text = self.exchange(post(path, body, headers))
        self.assertEqual(status, 400, text)
        self.assertIn(words, json.loads(text)["message"])

    def test_an_unknown_enum_value_is_rejected_at_any_depth(self):
        self.start()
        key = b64("key")
        txn = {"compare": [{"key": key, "result": "not_equal"}],
               "success": [{"request_put": {"key": key}}]}
        for path, body in (("/v3/kv/txn", txn),
                           ("/v3/kv/txn", {"success": [{"requestTxn": txn}]}),
                           ("/v3/kv/range", {"key": key, "sortOrder": "7"}),
                           ("/v3/watch", {"create_request": {"filters": ["NOPUT", "noput"]}}),
                           ("/v3/maintenance/alarm", {"action": ""})):
            self.assert_rejected(path, body, "unknown value")
        self.assertEqual(self.count("key"), 0)
        for result in ("NOT_EQUAL", 3, "3"):
            compare = {"key": key, "result": result, "unknown": {"result": "anything"}}
            self.assertNotIn("succeeded", self.call("/v3/kv/txn", compare=[compare]))

    def test_malformed_bodies_are_rejected(self):
        self.start()
        for body in ("{", "[]", "7", '{"key": "YQ=="} x', '{"key": "' + "a" * MEBIBYTE):
            self.assert_rejected("/v3/kv/range", body, "invalid JSON")
        self.assert_rejected("/v3/kv/put", '{"key": "YQ=="}{"key": "Yg=="}', "takes one request")
        self.assert_rejected("/v3/kv/txn", '{"success": [{"request_txn": ' * 2000 + "{}" +
                             "}]}" * 2000, "too deep")

    def test_the_beta_prefix_is_an_alias(self):
        self.start()
        self.call("/v3beta/kv/put", key=b64("key"))
        self.assertEqual(self.count("key"), 1)

    def test_a_stream_takes_several_requests_in_one_body(self):
        self.start()
        body = "".join(json.dumps({"create_request": {"key": b64(key)}}) + gap
                       for key, gap in (("}a", ""), ("b", "\n"), ("c", " \r\n")))
        connection = self.send(post("/v3/watch", body))
        self.assertEqual(read_until(connection, b'"watch_id":"2"').count(b'"created":true'), 3)
        self.call("/v3/kv/put", key=b64("c"), value=b64("value"))
        self.assertIn(b'"watch_id":"2"', read_until(connection, b64("value").encode()))
        leases = [self.call("/v3/lease/grant", TTL=60)["ID"] for _ in range(2)]
        _, lines = self.exchange(post("/v3/lease/keepalive",
                                      "".join(json.dumps({"ID": lease}) for lease in leases)))
        self.assertEqual([json.loads(line)["result"]["ID"] for line in lines.splitlines()], leases)

    def test_the_token_may_come_as_grpc_metadata(self):
        self.start({"--bcrypt-cost": "4"})
        self.call("/v3/auth/user/add", name="root", password="secret")
        self.call("/v3/auth/role/add", name="root")
        self.call("/v3/auth/user/grant", user="root", role="root")
        self.call("/v3/auth/enable")
        token = self.call("/v3/auth/authenticate", name="root", password="secret")["token"]
        for header, status in ((f"Grpc-Metadata-Token: {token}", 200),
                               (f"grpc-metadata-authorization: {token}", 200),
                               ("Grpc-Metadata-Token: wrong", 401),
                               ("Grpc-Metadata-Token: \N{SNOWMAN}", 401)):
            request = post("/v3/kv/put", {"key": b64("key")}, header + "\r\n")
            response = read_until(self.send(request), b"\r\n\r\n")
            self.assertEqual(int(response.split()[1]), status, header)
            self.assertEqual(b"\r\nWWW-Authenticate: Bearer" in response, status == 401)

    def test_a_timeout_header_ends_the_call(self):
        self.start()
        lock = {"name": b64("lock")}
        self.call("/v3/lock/lock", **lock)
        status, body = self.exchange(post("/v3/lock/lock", lock, "Grpc-Timeout: 100m\r\n"))
        self.assertEqual(status, 504, body)
        self.assert_rejected("/v3/lock/lock", lock, "Grpc-Timeout", "Grpc-Timeout: soon\r\n")

    def test_the_body_limit_follows_max_request_bytes(self):
        self.start({"--max-request-bytes": 8 * MEBIBYTE})
        self.call("/v3/kv/put", key=b64("key"), value=b64("x" * (7 * MEBIBYTE)))
        self.assertEqual(self.count("key"), 1)

    def test_a_large_response_is_delivered(self):
        self.start()
        value = b64("x" * MEBIBYTE)
        for number in range(5):
            self.call("/v3/kv/put", key=b64(f"key{number}"), value=value)
        deleted = self.call("/v3/kv/deleterange", key=b64("key"), range_end=b64("kez"),
                            prev_kv=True)
        self.assertEqual([pair["value"] == value for pair in deleted["prev_kvs"]], 5 * [True])

    def test_a_body_of_empty_operations_is_rejected_before_it_is_built(self):
        self.start()
        before = self.peak_memory()
        self.assert_rejected("/v3/kv/txn", '{"success":[' + "{}," * 1_500_000 + "{}]}",
                             "etcdserver: request is too large")
        self.assertLess(self.peak_memory() - before, 100 * MEBIBYTE)


class Names(SingleMember):
    """A member's name is text wherever it appears."""

    def test_a_name_forges_no_log_line(self):
        name = "a\nforged\r\x1b[2J\x9b\u2028\N{SNOWMAN}"
        for log_format in ("text", "json"):
            self.start({"--name": name, "--data-dir": "data", "--log-format": log_format})
            self.member.stop()
        log = Path(self.member.log_file()).read_bytes().decode()
        self.assertIn(r"a\x0aforged\x0d\x1b[2J\xc2\x9b\u2028" + "\N{SNOWMAN}", log)
        for line in log.split("\n")[:-1]:
            self.assertRegex(line, r'^(\d{4}-|{"level")')
            self.assertTrue(line.isprintable(), line)

    def test_a_trace_file_stays_in_its_directory(self):
        for number, name in enumerate(("../outside", "a/b", "long" * 100)):
            self.start({"--name": name, "--data-dir": f"data{number}", "--trace": "traces"})
            self.member.stop()
        self.assertEqual([path.parent.name for path in Path(self.folder).rglob("*.jsonl")],
                         3 * ["traces"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
