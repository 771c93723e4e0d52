#!/usr/bin/python3
"""Every TLS rule, against gRPC, HTTP and peers. Each row of a table runs against all of TARGETS.

    tls_policy_test.py RAFTD [TEST]
"""

import contextlib
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import warnings
from pathlib import Path
from types import SimpleNamespace

from cluster import PATIENCE, Cluster, Member, b64, free_ports, insist, wait_until
from faulty_machine import FaultyMachine
from light_client import SETTINGS, frame
from peer_client import EMPTY_ANNOUNCEMENT, MAGIC, VERSION, framed, hello, introduction
from scrape import Scrape, get
from secure_cluster import Authority, certificates

RAFTD = os.path.abspath(sys.argv[1])
TARGETS = ("gRPC", "HTTP", "HTTP port", "peer")
SIDES = ("client", "peer")
TLS_1_1, TLS_1_2, TLS_1_3 = ssl.TLSVersion.TLSv1_1, ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3
ADMITTED = None  # in a table, in place of the reason for a rejection
KEY_TYPES = {"RSA": ("rsa:2048",), "P-384": ("ec", "-pkeyopt", "ec_paramgen_curve:P-384"),
             "Ed25519": ("ed25519",)}
pki = SimpleNamespace()


def read(path):
    return Path(path).read_bytes()


def issue(authority, name, *chain, **options):
    """A certificate that suits a client and a member, followed by those of the `chain` of CAs."""
    path = authority.sign(name, **{"extensions": "of_member", "host": "127.0.0.1"} | options)
    Path(path + ".crt").write_bytes(read(path + ".crt") + certificates_of(*chain))
    return path


def certificates_of(*authorities):
    return b"".join(read(one.authority) for one in authorities)


def revocation_list(authority):
    authority.write_list(authority.path("lists"))
    return read(authority.path("lists/revoked.pem"))


def root_ca(folder):
    """All have the same name. Unlike those of `raftd certs`, they may sign intermediate CAs."""
    folder.mkdir()
    authority = Authority(folder / "issued", folder.joinpath)
    authority.openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                      "-nodes", "-subj", "/CN=root", "-keyout", folder / "ca.key",
                      "-out", folder / "ca.crt")
    return authority


def setUpModule():
    folder = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory()))
    pki.root, pki.foreign = root_ca(folder / "root"), root_ca(folder / "foreign")
    pki.listed_ca, pki.unlisted_ca, pki.revoked_ca = (
        pki.root.intermediate(name) for name in ("listed", "unlisted", "revoked"))
    pki.expired_ca = pki.root.intermediate("expired", end="20210101000000Z")
    pki.below_revoked_ca = pki.revoked_ca.intermediate("below")
    pki.server, pki.good, pki.revoked = (issue(pki.root, name) for name in ("a", "good", "stolen"))
    pki.stranger = issue(pki.foreign, "stranger")
    pki.expired = issue(pki.root, "old", end="20210101000000Z")
    pki.future = issue(pki.root, "future", begin="20980101000000Z")
    pki.of_expired_ca = issue(pki.expired_ca, "chain", pki.expired_ca)
    pki.weak = issue(pki.root, "weak", key=("rsa:1024",))
    pki.key_types = {name: issue(pki.root, name, key=key) for name, key in KEY_TYPES.items()}
    pki.of_revoked_ca = issue(pki.revoked_ca, "alone")
    pki.root.revoke(pki.revoked)
    pki.root.revoke(pki.root.path("revoked"))
    pki.trusted = certificates_of(pki.root, pki.listed_ca, pki.revoked_ca, pki.below_revoked_ca)
    pki.crl = revocation_list(pki.root)


class Client:
    """A TLS configuration. It verifies the member's certificate against the root CA."""

    def __init__(self, identity, version=None, ciphers="DEFAULT"):
        self.contexts, self.sessions = {}, {}
        for alpn in ("h2", "http/1.1", "raft"):
            context = self.contexts[alpn] = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.set_ciphers(ciphers + ":@SECLEVEL=0")  # leaves every rejection to the member
            context.load_verify_locations(pki.root.authority)
            context.set_alpn_protocols([alpn])
            if identity:
                context.load_cert_chain(identity + ".crt", identity + ".key")
            if version:
                with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
                    context.minimum_version = context.maximum_version = version

    def wrap(self, connection, alpn, target):
        """Offers to resume the last session with this target."""
        return self.contexts[alpn].wrap_socket(connection, server_hostname="127.0.0.1",
                                               session=self.sessions.get(target))


class MemberWithTls(unittest.TestCase):
    """A member whose client and peer options name the same files."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "lists").mkdir()
        self.good_files = {"trusted.crt": pki.trusted, "lists/crl": pki.crl} | self.pair(pki.server)
        self.install(self.good_files)
        self.port, self.http_port, self.peer_port, plaintext_port = free_ports(4)
        self.member = Member(self.folder, "a", plaintext_port, self.peer_port, plaintext_port)
        self.member.variables = {"ETCD_LOG_LEVEL": "debug"}
        self.addCleanup(self.member.stop, signal.SIGKILL)

    @staticmethod
    def pair(identity):
        return {"own.key": read(identity + ".key"), "own.crt": read(identity + ".crt")}

    def install(self, files, mode=0o600):
        """Replaces each file atomically, or deletes it if its contents are None."""
        for name, contents in files.items():
            if contents is None:
                (self.folder / name).unlink()
                continue
            (self.folder / "new").write_bytes(contents)
            (self.folder / "new").chmod(mode)
            (self.folder / "new").replace(self.folder / name)

    def start(self, *options, crl=("--client-crl-file=lists/crl", "--peer-crl-file=lists/crl")):
        """At the debug level, the member logs every rejection."""
        self.member.stop(signal.SIGKILL)
        files = ("cert-file=own.crt", "key-file=own.key", "trusted-ca-file=trusted.crt")
        self.member.command = [
            RAFTD, "--name=a", f"--listen-peer-urls=https://127.0.0.1:{self.peer_port}",
            f"--listen-client-urls=https://127.0.0.1:{self.port},{self.member.client_url}",
            f"--listen-client-http-urls=https://127.0.0.1:{self.http_port}",
            *(prefix + file for prefix in ("--", "--peer-") for file in files), *crl, *options]
        self.member.start()
        self.member.wait_until_it_says("serving HTTP")
        header = insist(lambda: self.member.call("/v3/maintenance/status"))["header"]
        ids = int(header["cluster_id"]), 1, int(header["member_id"])
        greeting = framed(hello(ids, introduction(1, 1, "https://a:1"))) + framed(
            EMPTY_ANNOUNCEMENT)
        http = "http/1.1", b"GET /version HTTP/1.1\r\nHost: a\r\n\r\n", b"HTTP/1.1 200"
        self.targets = {  # the port, the ALPN protocol, a request and the start of its response
            "gRPC": (self.port, "h2", b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0),
                     b"\0\0"),
            "HTTP": (self.port, *http), "HTTP port": (self.http_port, *http),
            "peer": (self.peer_port, "raft", greeting, b"\x14\0\0\0" + MAGIC + bytes([VERSION]))}

    def visit(self, target, client):
        """Sends one request on a new connection. Without a client, it uses no TLS."""
        port, alpn, request, response = self.targets[target]
        with contextlib.ExitStack() as stack:
            stream = stack.enter_context(socket.create_connection(("127.0.0.1", port), PATIENCE))
            result = SimpleNamespace(served=False, port=stream.getsockname()[1])
            with contextlib.suppress(ConnectionError, ssl.SSLError):
                if client:
                    stream = stack.enter_context(client.wrap(stream, alpn, target))
                    result.certificate = stream.getpeercert(True)
                stream.sendall(request)
                replies = stack.enter_context(stream.makefile("rb"))
                if target == "peer":  # the first reply only settles the version
                    replies.read(int.from_bytes(replies.read(4), "little"))
                result.served = replies.read(len(response)) == response
                if client and result.served:
                    client.sessions[target] = stream.session
            return result

    def wait_for_log(self, pattern, start=0):
        with contextlib.suppress(TimeoutError):
            wait_until(lambda: re.search(pattern, self.member.log()[start:]))
        self.assertRegex(self.member.log()[start:], pattern)

    def check(self, rule, client, reason):
        """Every target must serve the client, or else reject it. It must also log the address and
        the reason, a regular expression, unless that is empty."""
        for target in TARGETS:
            with self.subTest(rule=rule, target=target):
                start = len(self.member.log())
                result = self.visit(target, client)
                self.assertEqual(result.served, reason is ADMITTED)
                if reason:
                    side = "peer" if target == "peer" else "client"
                    self.wait_for_log(rf"TLS connection from {side} 127.0.0.1:{result.port} "
                                      rf"failed: .*({reason})", start)

    def serves(self, identity, client):
        """Whether every target presents this certificate."""
        pem = read(identity + ".crt").decode().partition(ssl.PEM_FOOTER)
        results = [self.visit(target, client) for target in TARGETS]
        return all(result.served and result.certificate == ssl.PEM_cert_to_DER_cert(pem[0] + pem[1])
                   for result in results)


class Rules(MemberWithTls):
    def test_certificates(self):
        self.start()
        leaf = pki.root.intermediate("leaf", extensions="of_member")
        table = (
            ("signed by the root", pki.good, ADMITTED),
            ("none", None, "did not return a certificate"),
            ("another CA with the same name", pki.stranger, "issuer|signature|self-signed"),
            ("self-signed", str(pki.foreign.authority.with_suffix("")), "self-signed"),
            ("for servers only", issue(pki.root, "web", extensions="of_server"), "purpose"),
            ("expired", pki.expired, "CN=old: certificate has expired"),
            ("not valid yet", pki.future, "not yet valid"),
            ("revoked", pki.revoked, "CN=stolen: the certificate was revoked"),
            ("a trusted intermediate, omitted", issue(pki.listed_ca, "alone"), ADMITTED),
            ("another intermediate, sent", issue(pki.unlisted_ca, "a", pki.unlisted_ca), ADMITTED),
            ("another intermediate, omitted", issue(pki.unlisted_ca, "alone"), "local issuer"),
            ("an expired intermediate", issue(pki.expired_ca, "a", pki.expired_ca),
             "CN=expired: certificate has expired"),
            ("a revoked intermediate, sent", issue(pki.revoked_ca, "a", pki.revoked_ca),
             "CN=revoked: the certificate was revoked"),
            ("a revoked intermediate, omitted", pki.of_revoked_ca, "CN=revoked: .* revoked"),
            ("a trusted CA below a revoked one", issue(pki.below_revoked_ca, "alone"),
             "CN=revoked: .* revoked"),
            ("signed by a leaf", issue(leaf, "a", leaf), "invalid CA"),
            ("RSA with 1,024 bits", pki.weak, "too weak"),
            *((name, identity, ADMITTED) for name, identity in pki.key_types.items()))
        for rule, identity, reason in table:
            for version in (TLS_1_2, TLS_1_3):
                self.check(f"{rule}, {version.name}", Client(identity, version), reason)

    def test_versions_and_cipher_suites(self):
        chacha = "ECDHE-ECDSA-CHACHA20-POLY1305"
        table = {
            (): [(TLS_1_1, "DEFAULT", "unsupported protocol"),
                 (TLS_1_2, "ECDHE-ECDSA-AES128-GCM-SHA256", ADMITTED),
                 *((TLS_1_2, weak, "no shared cipher")
                   for weak in ("eNULL", "aNULL", "ECDHE-ECDSA-AES128-SHA"))],
            ("--tls-min-version=TLS1.3",): [(TLS_1_2, "DEFAULT", "unsupported protocol"),
                                            (TLS_1_3, "DEFAULT", ADMITTED)],
            ("--tls-max-version=TLS1.2",): [(TLS_1_2, "DEFAULT", ADMITTED),
                                            (TLS_1_3, "DEFAULT", "unsupported protocol")],
            ("--cipher-suites=TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305",): [
                (TLS_1_2, chacha, ADMITTED), (TLS_1_2, "ECDHE+AESGCM", "no shared cipher")]}
        for options, rows in table.items():
            self.start(*options)
            for version, ciphers, reason in rows:
                self.check(f"{options}, {version.name}, {ciphers}",
                           Client(pki.good, version, ciphers), reason)
            self.check(f"{options}, no TLS", None, "")

    def test_allowed_names(self):
        two_hosts = issue(pki.root, "two", host="127.0.0.1,DNS:allowed.test")
        for option in ("cn=other,two", "hostname=allowed.test"):
            self.start(*(f"--{side}-cert-allowed-{option}" for side in SIDES))
            self.check(option, Client(two_hosts), ADMITTED)
            self.check(option, Client(pki.good), "common name 'good' is not allowed")

    def test_only_the_whole_of_the_last_common_name_is_allowed(self):
        self.start(*(f"--{side}-cert-allowed-cn=allowed" for side in SIDES))
        with_nul = pki.root.alter(issue(pki.root, "allowed.x"), b"allowed.x", b"allowed\0x")
        for rule, identity, reason in (
                ("last", issue(pki.root, "last", subject="/CN=Users/CN=allowed"), ADMITTED),
                ("first", issue(pki.root, "first", subject="/CN=allowed/CN=guest"), "name 'guest'"),
                ("NUL", with_nul, r"name 'allowed\\x00x' is not allowed")):
            self.check(rule, Client(identity), reason)

    def test_an_allowed_host_matches_only_a_whole_alternative_name_of_its_type(self):
        self.start(*(f"--{side}-cert-allowed-hostname=node.kv.test,127.0.0.7" for side in SIDES))
        with_nul = pki.root.alter(issue(pki.root, "nul", host="127.0.0.1,DNS:node.kv.test.x"),
                                  b"test.x", b"test\0x")
        self.check("NUL", Client(with_nul), "is not allowed")
        for name, reason in (("IP:127.0.0.7", ADMITTED), ("DNS:*.kv.test", ADMITTED),
                             ("DNS:127.0.0.7", "not allowed"), ("DNS:n*.kv.test", "not allowed")):
            self.check(name, Client(issue(pki.root, "host", host="127.0.0.1," + name)), reason)

    def test_a_dns_name_that_looks_like_a_members_address_does_not_make_a_peer(self):
        self.start()
        client = Client(issue(pki.root, "127.0.0.1", host="127.0.0.9,DNS:127.0.0.1"))
        self.assertTrue(self.visit("gRPC", client).served)
        self.assertFalse(self.visit("peer", client).served)

    def test_a_command_checks_the_members_name_by_the_same_rules(self):
        self.reserve_on_ipv6_localhost(self.port)
        with_nul = pki.root.alter(issue(pki.root, "nul", host="127.0.0.9,DNS:localhost.x"),
                                  b"host.x", b"host\0x")
        first, last = (issue(pki.root, name, host=None, subject=subject) for name, subject in (
            ("first", "/CN=localhost/CN=guest"), ("last", "/CN=Users/CN=localhost")))
        for rule, identity, host, accepted in (
                ("address", pki.server, "127.0.0.1", True),
                ("name", issue(pki.root, "dns", host="127.0.0.9,DNS:localhost"), "localhost", True),
                ("address as a name", issue(pki.root, "127.0.0.1", host=None), "127.0.0.1", False),
                ("NUL", with_nul, "localhost", False), ("first", first, "localhost", False),
                ("last", last, "localhost", True)):
            with self.subTest(rule):
                self.install(self.pair(identity))
                self.start()
                done = subprocess.run(
                    [RAFTD, "snapshot", "save", self.folder / f"{rule}.backup",
                     f"--endpoint=https://{host}:{self.port}", f"--cacert={pki.root.authority}",
                     f"--cert={pki.good}.crt", f"--key={pki.good}.key"],
                    capture_output=True, encoding="utf-8", timeout=2 * PATIENCE, check=False)
                self.assertEqual(done.returncode == 0, accepted, done.stderr)

    def test_two_cas_from_raftd_certs_can_be_trusted_together(self):
        made = [certificates(RAFTD, str(self.folder / name)) for name in ("old-ca", "new-ca")]
        self.install({"trusted.crt": b"".join(read(path("ca.crt")) for path in made)})
        self.start(crl=())
        for path in made:
            self.check(path("member"), Client(path("member")), ADMITTED)

    def test_a_trusted_intermediate_needs_no_root(self):
        self.install({"trusted.crt": certificates_of(pki.listed_ca)})
        self.start(crl=())
        self.check("its own client", Client(issue(pki.listed_ca, "own")), ADMITTED)
        self.check("a client of the root", Client(pki.good), "local issuer|self-signed")

    def test_ghsa_3wh4_j44w_pg92_a_revocation_applies_at_once_and_to_resumed_sessions(self):
        for name, crl in (("file", ("--client-crl-file=lists/crl", "--peer-crl-file=lists/crl")),
                          ("directory", ("--crl-dir=lists", "--peer-crl-dir=lists"))):
            self.start(crl=crl)
            identity = issue(pki.listed_ca, name)
            clients = [Client(identity, version) for version in (TLS_1_2, TLS_1_3)]
            for client in clients:
                self.check(name, client, ADMITTED)
            pki.listed_ca.revoke(identity)
            self.install({"lists/crl": revocation_list(pki.listed_ca)})
            for client in clients:
                self.check(name, client, "was revoked")
            self.check(name, Client(pki.good), ADMITTED)

    def test_rejections_are_logged_at_the_default_level_with_a_rate_limit(self):
        self.start("--log-level=info")
        client, began = Client(pki.expired), time.monotonic()
        for target in 10 * TARGETS:
            self.assertFalse(self.visit(target, client).served)
        for side in SIDES:
            line = rf"TLS connection from {side} 127.0.0.1:\d+ failed: .*certificate has expired"
            self.wait_for_log(line)
            self.assertLessEqual(len(re.findall(line, self.member.log())),
                                 1 + (time.monotonic() - began) // 10)

    def reserve_on_ipv6_localhost(self, port):
        """A connection to localhost may try ::1 first, where it must not find another program."""
        with contextlib.suppress(OSError):
            self.enterContext(socket.socket(socket.AF_INET6)).bind(("::1", port))

    def start_with_peer(self, host):
        """Returns a listener in the place of a second member."""
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        listener.settimeout(PATIENCE)
        port = listener.getsockname()[1]
        self.reserve_on_ipv6_localhost(port)
        self.start(f"--initial-cluster=a=https://127.0.0.1:{self.peer_port},"
                   f"b=https://{host}:{port}")
        return listener

    def test_a_common_name_is_not_the_host_of_a_dialed_peer(self):
        self.check_dialed(self.start_with_peer("localhost"), (
            ("common name", issue(pki.root, "names", subject="/CN=localhost/CN=guest"), False),
            ("alternative name", issue(pki.root, "dns", host="127.0.0.9,DNS:localhost"), True)))

    def test_a_member_applies_the_rules_to_the_peers_that_it_dials(self):
        table = (("good", pki.good, True), ("another CA", pki.stranger, False),
                 ("expired", pki.expired, False), ("revoked", pki.revoked, False),
                 ("a revoked intermediate", pki.of_revoked_ca, False),
                 ("another host", issue(pki.root, "elsewhere", host="127.0.0.9"), False),
                 ("good again", pki.key_types["RSA"], True))
        self.check_dialed(self.start_with_peer("127.0.0.1"), table)

    def check_dialed(self, listener, table):
        for rule, identity, gets_hello in table:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(identity + ".crt", identity + ".key")
            received = b""
            with listener.accept()[0] as dialed, contextlib.suppress(ConnectionError, ssl.SSLError):
                dialed.settimeout(PATIENCE)
                with context.wrap_socket(dialed, server_side=True) as stream:
                    received = stream.recv(100)
            self.assertEqual(MAGIC in received, gets_hello, rule)


class Reloads(MemberWithTls):
    def wait_for_metric(self, value):
        def values():
            scrape = Scrape(self.member)
            return [scrape.values("raftd_tls_reload_failed", port=side) for side in SIDES]
        wait_until(lambda: values() == [[value], [value]])

    def test_an_invalid_file_is_reported_and_the_last_good_one_stays_in_use(self):
        self.start()
        good, revoked = Client(pki.good), Client(pki.revoked)
        renewed = self.pair(pki.good)
        future_ca = pki.root.intermediate("future-ca", begin="20980101000000Z")
        lower_ca = pki.expired_ca.intermediate("lower")
        table = (
            ("an empty certificate", {"own.crt": b""}, "own.crt: cannot read a PEM certificate"),
            ("an empty key", {"own.key": b""}, "own.key: cannot read a PEM private key"),
            ("an empty CA file", {"trusted.crt": b""}, "trusted.crt: cannot read a PEM"),
            ("an empty CRL", {"lists/crl": b""}, "crl: cannot read a complete"),
            ("a missing key", {"own.key": None}, "cannot read own.key: No such file"),
            ("a missing CA file", {"trusted.crt": None}, "cannot read trusted.crt: No such file"),
            ("a truncated chain", {"own.crt": read(pki.server + ".crt") + pki.trusted[:200]},
             "own.crt: cannot read a PEM certificate"),
            ("a truncated CA file", {"trusted.crt": pki.trusted[:-200]}, "trusted.crt: cannot"),
            ("half a rotation", {"own.crt": renewed["own.crt"]}, "own.key is not the key of"),
            ("an expired certificate", self.pair(pki.expired), "own.crt expired on 2021"),
            ("a future certificate", self.pair(pki.future), "own.crt is not valid until 2098"),
            ("an expired intermediate", self.pair(pki.of_expired_ca), "2 in own.crt expired"),
            ("a future intermediate", self.pair(issue(future_ca, "a", future_ca)),
             "2 in own.crt is not valid until 2098"),
            ("an expired second intermediate",
             self.pair(issue(lower_ca, "a", lower_ca, pki.expired_ca)), "3 in own.crt expired"),
            ("an expired CA", {"trusted.crt": certificates_of(pki.expired_ca)},
             "trusted.crt expired on 2021"),
            ("a weak key", self.pair(pki.weak), "key too small"),
            ("a world-readable key", renewed, "all users can read or write the private key"),
            ("a forged CRL", {"lists/crl": revocation_list(pki.foreign)}, "is not signed by"))
        self.wait_for_metric(0)
        wait_until(lambda: get(self.member.client_url, "/readyz")[0] == 200)
        for rule, files, reason in table:
            with self.subTest(rule):
                start = len(self.member.log())
                self.install(files, 0o644 if files is renewed else 0o600)
                for side in SIDES:
                    self.wait_for_log(f"cannot reload the {side} TLS files.*{reason}", start)
                self.wait_for_metric(1)
                self.assertTrue(self.serves(pki.server, good))
                self.check(rule, revoked, "was revoked")
                self.assertEqual(get(self.member.client_url, "/readyz")[0], 200)
            self.install({name: self.good_files[name] for name in reversed(files)})
            self.wait_for_metric(0)

    def test_an_expired_chain_at_startup_is_reported_until_it_is_replaced(self):
        sent = self.pair(pki.of_expired_ca)
        trusted = self.pair(issue(pki.expired_ca, "alone")) | {
            "trusted.crt": pki.trusted + certificates_of(pki.expired_ca)}
        for files, reason in ((sent, "2 in own.crt expired"), (trusted, "in trusted.crt expired")):
            self.install(files)
            self.start()
            self.wait_for_metric(1)
            self.wait_for_log(f"peer TLS files in use are invalid.*{reason}", self.member.before)
            checked = subprocess.run([RAFTD, "check-config", *self.member.command[1:]], check=False,
                                     cwd=self.folder, capture_output=True, encoding="utf-8")
            self.assertEqual(checked.returncode, 2)
            self.assertIn(reason, checked.stderr)
            self.install(self.pair(pki.server))
            self.wait_for_metric(0)
            self.assertTrue(self.serves(pki.server, Client(pki.good)))

    def test_an_expired_certificate_that_the_chain_does_not_need_is_tolerated(self):
        self.start()
        ca = pki.root.intermediate("renewed-ca")
        expired_copy = pki.root.path("expired-copy.crt")
        pki.root.openssl("ca", "-batch", "-notext", "-config", pki.root.path("ca.cnf"),
                         "-in", pki.root.path("renewed-ca.csr"), "-extensions", "of_authority",
                         "-startdate", "20200101000000Z", "-enddate", "20210101000000Z",
                         "-out", expired_copy)
        for identity in (issue(pki.root, "leftover", pki.expired_ca),
                         issue(ca, "both", SimpleNamespace(authority=expired_copy), ca)):
            self.install(self.pair(identity))
            wait_until(lambda new=identity: self.serves(new, Client(pki.good)))
            self.wait_for_metric(0)

    def test_a_new_certificate_of_any_key_type_is_served(self):
        self.start()
        clients = [Client(pki.good, version) for version in (TLS_1_2, TLS_1_3)]
        with_chain = issue(pki.unlisted_ca, "renewed", pki.unlisted_ca)
        for identity in (*pki.key_types.values(), with_chain):
            with self.subTest(Path(identity).name):
                self.install(self.pair(identity))
                wait_until(lambda new=identity: all(self.serves(new, one) for one in clients))
        self.wait_for_metric(0)

    def test_setting_the_clock_back_does_not_pause_reloading(self):
        machine = FaultyMachine(self.member)
        machine.set_clock(3600)
        self.start()
        machine.set_clock(0)
        self.install(self.pair(pki.good))
        wait_until(lambda: self.serves(pki.good, Client(pki.good)))

    def test_a_certificate_that_expires_soon_is_reported_once_a_day(self):
        day = 86400
        end = time.gmtime(time.time() + 20 * day)
        dates = {"end": time.strftime("%Y%m%d%H%M%SZ", end)}
        old_ca = pki.root.intermediate("expiring-ca", **dates)
        self.install(self.pair(issue(pki.root, "expiring", **dates)) |
                     {"trusted.crt": certificates_of(pki.root, old_ca)})
        expires = time.strftime("expires on %Y-%m-%d %H:%M UTC", end)
        lines = [prefix + line for prefix in ("--", "--peer-") for line in (
            f"cert-file: the certificate in own.crt {expires}. Renew it",
            f"trusted-ca-file: certificate 2 in trusted.crt {expires}. Before then, add a new CA")]

        def counts():
            return [self.member.log().count(line) for line in lines]

        machine = FaultyMachine(self.member)
        self.start()
        self.assertEqual(counts(), [1] * 4)
        checked = subprocess.run([RAFTD, "check-config", *self.member.command[1:]], check=True,
                                 cwd=self.folder, capture_output=True, encoding="utf-8")
        self.assertEqual([checked.stderr.count(line) for line in lines], [1] * 4)
        self.wait_for_metric(0)
        machine.set_clock(day)
        wait_until(lambda: counts() == [2] * 4)
        self.install(self.good_files)
        for side in SIDES:
            self.wait_for_log(f"reloaded trusted.crt for {side}")
        self.assertEqual(counts(), [2] * 4)

    def test_a_bad_key_does_not_delay_a_new_ca_file_or_a_revocation(self):
        self.start()
        self.install({"own.key": b""})
        self.wait_for_metric(1)
        identity = issue(pki.unlisted_ca, "late")
        client = Client(identity)
        self.check("before its CA is trusted", client, "local issuer")
        self.install({"trusted.crt": pki.trusted + certificates_of(pki.unlisted_ca)})
        wait_until(lambda: self.serves(pki.server, client))
        pki.unlisted_ca.revoke(identity)
        self.install({"lists/crl": revocation_list(pki.unlisted_ca)})
        self.check("after its revocation", client, "was revoked")


class MovingToPeerTls(unittest.TestCase):
    def test_every_member_accepts_writes_after_each_step(self):
        cluster = Cluster(RAFTD, self.enterContext(tempfile.TemporaryDirectory()),
                          "--heartbeat-interval=50", "--election-timeout=500")
        self.addCleanup(cluster.stop, signal.SIGKILL)
        files = (f"--peer-cert-file={pki.server}.crt", f"--peer-key-file={pki.server}.key",
                 f"--peer-trusted-ca-file={pki.root.authority}")

        def write_everywhere():
            for member in cluster.members:
                member.wait_until_it_says("serving HTTP")
                insist(lambda at=member: at.call("/v3/kv/put", key=b64("key")))

        def restart(member):
            self.assertEqual(member.stop(), 0)
            cluster.tell(member, *files)
            member.start()
            write_everywhere()

        def responds_to_plaintext(member):
            port = int(member.peer_url.rsplit(":", 1)[1])
            with socket.create_connection(("127.0.0.1", port), PATIENCE) as stream, \
                    contextlib.suppress(ConnectionError):
                stream.sendall(framed(hello((1, 1, 1), b"")))
                return MAGIC in stream.recv(100)
            return False

        cluster.start()
        write_everywhere()
        for member in cluster.members:
            restart(member)
            self.assertIn("still accepts peers without TLS", member.log())
        for member in cluster.members:
            member.peer_url = member.peer_url.replace("http:", "https:")
            own_id = member.call("/v3/maintenance/status")["header"]["member_id"]
            request = {"ID": own_id, "peerURLs": [member.peer_url]}
            insist(lambda at=member, new=request: at.call("/v3/cluster/member/update", **new))
            write_everywhere()
        for member in cluster.members:
            self.assertTrue(responds_to_plaintext(member))
            restart(member)
            self.assertFalse(responds_to_plaintext(member))


if __name__ == "__main__":
    if not shutil.which("openssl"):
        print("skipped: openssl is not installed")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
