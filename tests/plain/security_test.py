#!/usr/bin/python3
"""Chapter 12's servers and client as real processes: certificates, senders and permissions."""

import contextlib
import json
import os
import random
import re
import select
import shutil
import socket
import ssl
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import data_file
from cluster import DEADLINE, PROGRAMS, RETRY, ROOT, Cluster, wait_until
from secure_cluster import CERTIFY, SecureCluster

SERVER, CLIENT = PROGRAMS / "plain-server-security", PROGRAMS / "plain-client-security"
FORGED = "raft 3 2 100 InstallSnapshot 100 100 voters { 1 2 3 } { } 25: 1 0 key 7A 7:Mallory 1 0"
DENIED = "error: permission denied"


class SecurityTest(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(SecureCluster(SERVER))
        self.cluster.certify("alice")

    def run_program(self, *command, **variables):
        return subprocess.run(command, cwd=self.cluster.directory, capture_output=True,
                              env=self.cluster.environment | variables, encoding="utf-8",
                              timeout=DEADLINE, check=False)

    def sign(self, name, subject, signer="ca", options=()):
        """Makes a certificate that `certify` would not."""
        path, issuer = self.cluster.certs / name, self.cluster.certs / signer
        for arguments in (
                ["req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc",
                 "-subj", subject, "-keyout", f"{path}.key", "-out", f"{path}.request"],
                ["x509", "-req", "-in", f"{path}.request", "-CA", f"{issuer}.crt",
                 "-CAkey", f"{issuer}.key", "-out", f"{path}.crt", *options]):
            subprocess.run(["openssl", *arguments], check=True, capture_output=True)

    def copy_from_another_ca(self, name):
        with SecureCluster(SERVER) as other:
            other.certify(name)
            for file in other.certs.glob(f"{name}.*"):
                shutil.copy(file, self.cluster.certs)

    def call_as(self, name, line):
        """Retries until there is a result, so the request must be safe to repeat."""
        def attempt():
            with self.cluster.leader().connect(tls=self.cluster.context(name)) as connection:
                return not (response := connection.call(line)).startswith(RETRY) and response
        return wait_until(attempt, f"'{line}' has a result")


class OwnCertificate(SecurityTest):
    def check(self, message):
        """The server and the client print the same one line."""
        for command in (SERVER, "1"), (CLIENT, "get", "x"):
            result = self.run_program(*command, RAFT_USER="S1")
            self.assertEqual((result.returncode, result.stderr),
                             (1, f"{command[0].name}: {message}\n"))

    def test_missing_files(self):
        (self.cluster.certs / "S1.key").unlink()
        self.check("certs/S1.key is missing or doesn't match its certificate; run ./certify S1")
        (self.cluster.certs / "S1.crt").unlink()
        self.check("cannot read certs/S1.crt; run ./certify S1")
        shutil.rmtree(self.cluster.certs)
        self.check("cannot read certs/ca.crt; copy the cluster's, or run ./certify S1 for a new CA")

    def test_expired(self):
        self.cluster.certify("S1", days=0)
        self.check("certs/S1.crt has expired; run ./certify S1")

    def test_an_expired_ca(self):
        self.run_program("openssl", "x509", "-in", "certs/ca.crt", "-signkey", "certs/ca.key",
                         "-days", "0", "-out", "old.crt").check_returncode()
        shutil.copy(self.cluster.directory / "old.crt", self.cluster.certs / "ca.crt")
        self.check("certs/ca.crt has expired; move certs/ away, and run ./certify for every name")

    def test_certify_keeps_a_ca_key_whose_certificate_is_missing(self):
        key = (self.cluster.certs / "ca.key").read_bytes()
        (self.cluster.certs / "ca.crt").unlink()
        self.assertIn("no certs/ca.crt", self.run_program(CERTIFY, "bob").stderr)
        self.assertEqual((self.cluster.certs / "ca.key").read_bytes(), key)

    def test_a_failed_certify_changes_no_file(self) -> None:
        def contents() -> dict[str, bytes]:
            return {file.name: file.read_bytes() for file in self.cluster.certs.iterdir()}

        (self.cluster.certs / "ca.key").write_text("damaged\n", encoding="utf-8")
        before = contents()
        self.assertEqual(self.run_program(CERTIFY, "root").returncode, 1)
        self.assertEqual(contents(), before)

    def test_certify_reads_the_days_as_a_decimal_number(self) -> None:
        result = self.run_program(CERTIFY, "root", DAYS="08")
        self.assertEqual((result.returncode, result.stderr), (0, ""))

    def test_from_another_ca(self):
        self.copy_from_another_ca("S1")
        self.check("certs/S1.crt is not signed by certs/ca.crt; run ./certify S1")

    def test_another_fault_is_not_blamed_on_the_ca(self) -> None:
        extensions = self.cluster.certs / "extensions"
        extensions.write_text("1.2.3.4=critical,ASN1:NULL\n", encoding="utf-8")
        self.sign("S1", "/CN=S1", options=["-extfile", extensions])
        self.check("certs/S1.crt is not valid: unhandled critical extension; run ./certify S1")

    def test_wrong_names(self):
        for subject in "/CN=S2", "/CN=S1/CN=root", "/CN=root/CN=S1", "/O=S1":
            self.sign("S1", subject)
            self.check("certs/S1.crt must have S1 as its only common name; run ./certify S1")

    def test_wrong_key(self):
        shutil.copy(self.cluster.certs / "S2.key", self.cluster.certs / "S1.key")
        self.check("certs/S1.key is missing or doesn't match its certificate; run ./certify S1")

    def test_certify_rejects_bad_names_and_keeps_the_ca(self):
        key = (self.cluster.certs / "ca.key").read_bytes()
        for names in [], ["ca"], ["../x"], ["a/CN=root"], ["two words"]:
            result = self.run_program(CERTIFY, *names)
            self.assertEqual(result.returncode, 1)
            self.assertRegex(result.stderr, r"\Acertify: .*\n\Z")
        self.assertEqual((self.cluster.certs / "ca.key").read_bytes(), key)
        self.assertEqual((self.cluster.certs / "ca.key").stat().st_mode & 0o077, 0)


class Handshake(SecurityTest):
    def check_rejected(self, context, message):
        server = self.cluster[1]
        server.start()
        for _ in range(3):
            with self.assertRaises(OSError), server.connect(tls=context) as connection:
                connection.call("status")
        server.wait_for("")
        pattern = ".*".join(map(re.escape, message.split("...")))  # OpenSSL's words vary
        self.assertRegex("\n".join(server.messages()), rf"\Adropped a caller: {pattern}\Z")
        server.kill()

    def test_no_tls(self):
        self.check_rejected(
            None, "it does not send valid TLS 1.3; use chapter 12's client and server")

    def test_no_certificate(self):
        self.check_rejected(self.cluster.context(None),
                            "it has no certificate; make one with ./certify")

    def test_expired(self):
        self.cluster.certify("alice", days=0)
        self.check_rejected(
            self.cluster.context("alice"),
            "its certificate is out of date; check the clocks, or renew it with ./certify and "
            "restart the program that uses it")

    def test_a_certificate_for_another_purpose_is_not_blamed_on_the_ca(self) -> None:
        extensions = self.cluster.certs / "extensions"
        extensions.write_text("extendedKeyUsage=serverAuth\n", encoding="utf-8")
        self.sign("odd", "/CN=odd", options=["-extfile", extensions])
        self.check_rejected(self.cluster.context("odd"),
                            "its certificate is not valid: ... purpose")

    def test_another_ca_and_a_user_who_acts_as_one(self):
        message = "its certificate is from another CA; use the same ca.crt"
        self.sign("forged", "/CN=root", signer="alice")
        with (self.cluster.certs / "forged.crt").open("ab") as chain:
            chain.write((self.cluster.certs / "alice.crt").read_bytes())
        self.check_rejected(self.cluster.context("forged"), "its certificate is not valid: ...")
        self.copy_from_another_ca("alice")
        self.check_rejected(self.cluster.context("alice"), message)

    def test_two_common_names_and_a_name_with_a_tab(self):
        for subject in "/CN=alice/CN=root", "/CN=root/CN=alice", "/CN=root\tx":
            self.sign("odd", subject)
            self.check_rejected(
                self.cluster.context("odd"),
                "its certificate must have exactly one valid name; make it with ./certify")

    def test_the_side_that_connects_checks_the_name(self):
        cluster = self.cluster
        # S3 must not reach S1, which as its follower would never connect to S2.
        with mock.patch.dict(cluster.environment, RAFT_S1=cluster.environment["RAFT_S9"]):
            cluster[3].start()
        cluster.environment["RAFT_S2"] = cluster.environment["RAFT_S3"]
        message = "cannot connect to S2: its certificate belongs to S3; check the address"
        errors = wait_until(lambda: self.run_program(CLIENT, "S2", "status").stderr, "it connects")
        self.assertEqual(errors, f"{CLIENT.name}: {message}\n")
        cluster[1].start()
        self.assertEqual(wait_until(cluster[1].messages, "S1 warns"), [message])

    def test_callers_without_a_handshake_evict_only_each_other(self):
        server = self.cluster[1]
        server.start()
        with server.connect() as oldest, contextlib.ExitStack() as stack:
            self.assertRegex(oldest.call("status"), "^S1 ")
            strangers = [stack.enter_context(server.connect(tls=None)) for _ in range(210)]
            self.assertRaises(ConnectionError, strangers[0].read)
            self.assertRegex(oldest.call("status"), "^S1 ")

    @unittest.skipUnless(hasattr(select, "epoll"), "only epoll reports the order of arrival")
    def test_a_request_does_not_wait_for_every_handshake(self) -> None:
        server = self.cluster[1]
        server.start()
        hello = ssl.MemoryBIO()
        with self.assertRaises(ssl.SSLWantReadError):
            self.cluster.tls.wrap_bio(ssl.MemoryBIO(), hello).do_handshake()
        first_message = hello.read()
        with contextlib.ExitStack() as stack:
            visitors = [stack.enter_context(server.connect(tls=None)) for _ in range(100)]
            regular = stack.enter_context(server.connect())
            regular.call("status")  # the server has now accepted the earlier connections too
            arrivals = stack.enter_context(select.epoll())
            for connection in *visitors, regular:
                arrivals.register(connection.socket, select.EPOLLIN | select.EPOLLONESHOT)
            server.pause()
            for visitor in visitors:
                visitor.socket.sendall(first_message)
            regular.send("status\n")
            server.resume()
            order: list[int] = []
            while len(order) <= len(visitors) and (events := arrivals.poll(DEADLINE)):
                order += [descriptor for descriptor, _ in events]
            self.assertEqual(len(order), len(visitors) + 1)
            self.assertLess(order.index(regular.socket.fileno()), 30)

    def test_a_tls_error_after_sending_leaves_the_outcome_unknown(self):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.cluster.certs / "S1.crt", self.cluster.certs / "S1.key")
        with socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor() as pool:
            listener.settimeout(DEADLINE)
            client = pool.submit(self.run_program, CLIENT, "S1", "x=1",
                                 RAFT_S1=f"127.0.0.1:{listener.getsockname()[1]}")
            with context.wrap_socket(listener.accept()[0], server_side=True) as connection:
                connection.recv(100)
                os.write(connection.fileno(), b"this is not TLS\n")
                self.assertIn("the outcome on S1 is unknown: ", client.result().stderr)


class Senders(SecurityTest):
    def test_the_name_is_checked_before_the_message_is_decoded(self):
        self.cluster[2].start()
        with self.cluster[2].connect(tls=self.cluster.context("alice")) as connection:
            self.assertIn("not the name in your certificate", connection.call("raft 3 2 nonsense"))

    def test_only_the_named_server_can_send_a_message(self):
        cluster = self.cluster
        cluster.start([cluster[1], cluster[2]])
        cluster.call("7A=Ada")
        for name in "alice", "root", "S1", "S4":
            with cluster[2].connect(tls=cluster.context(name)) as connection:
                self.assertEqual(connection.call(FORGED),
                                 "error: the message's sender is not the name in your certificate")
        self.assertRegex(cluster.call("get 7A"), "^Ada ")

        # The same message works with S3's key, so it was the name that stopped it.
        with cluster[2].connect(tls=cluster.context("S3")) as connection:
            connection.send(FORGED + "\n")
            self.assertEqual(connection.finish(), [])
        self.assertEqual(cluster.call("get 7A"), "Mallory at revision 1")


class Permissions(SecurityTest):
    def setUp(self):
        super().setUp()
        self.cluster.start()
        self.cluster.call("safe/code=4711")
        self.cluster.call("may/alice=coats/")

    def test_each_kind_of_request(self):
        for request in ("KEY=1", "get KEY", "list KEY", "cas KEY 1 2", "add KEY 1", "book KEY Ada",
                        "if KEY 0 coats/x=1", "if coats/x 0 KEY=1", "watch KEY 0", "del KEY"):
            self.assertEqual(self.call_as("alice", request.replace("KEY", "safe/code")), DENIED)
            self.assertNotIn("error", self.call_as("alice", request.replace("KEY", "coats/7")))
        for request in ("may/alice=safe/", "list coats", "grant 5", "lease 1 coats/7=x", "renew 1",
                        "expire 1 0", "voters 1", "transfer 2", "1#1 voters 1"):
            self.assertEqual(self.call_as("alice", request), DENIED, request)
        self.assertEqual(self.call_as("alice", "root\tsafe/code=0"),
                         "error: the line has a control character")
        self.assertEqual(self.call_as("S1", "get coats/7"), DENIED)

    def test_random_commands_neither_change_nor_reveal_other_keys(self):
        """The prefix is also the start of a verb, to catch a check that parses unlike the store."""
        cluster, rng = self.cluster, random.Random(1)
        cluster.call("may/alice=l")
        cluster.call("grant 3600")
        before = cluster.call("list safe/").partition(" at ")[0]
        starts = ["", "if lx 0", "lease 1", "get", "list", "del", "book", "cas", "add", "1#1"]
        words = ["safe/code", "safe/code=0", "safe/", "ly", "ly=1", "nothing", "0", "=", "del"]
        lines = {" ".join([rng.choice(starts), *rng.choices(words, k=rng.randint(2, 3))]).strip()
                 for _ in range(200)}
        lines |= {f"{start} {word}".strip() for start in starts for word in words}
        cluster.tls, root = cluster.context("alice"), cluster.tls
        responses = cluster.call_all(sorted(lines))
        cluster.tls = root
        self.assertTrue(any(response.startswith("ok") for response in responses))
        self.assertEqual([each for each in responses if "4711" in each], [])
        self.assertEqual(cluster.call("list safe/").partition(" at ")[0], before)

    def test_a_write_behind_its_revocation_in_the_log_is_denied(self):
        """The log is what a leader has after it accepts all four commands, and applies none."""
        cluster = self.cluster
        cluster.kill()
        for server in cluster[1], cluster[2], cluster[3]:
            server.file.write_bytes(data_file.record(
                b"server %d snapshot 0 0: term 1 vote 0 entry 0 0 voters { 1 2 3 } { }" % server.id
                + b"".join(b" entry %d 1 %d:%s" % (index, len(command), command)
                           for index, command in enumerate(
                               [b"root\tmay/alice=safe/", b"alice\tsafe/code=4711",
                                b"root\tmay/alice=coats/", b"alice\tsafe/code=0000"], 1))))
        cluster.start()
        self.assertEqual(cluster.call("get safe/code"), "4711 at revision 2")

    def test_a_revocation_ends_a_watch_before_the_next_change(self):
        def attempt():
            self.cluster.call("may/alice=coats/")
            after = self.cluster.call("list coats/").split()[-1]
            with self.cluster.leader().connect(tls=self.cluster.context("alice")) as connection:
                connection.send(f"watch coats/ {after}\n")
                self.cluster.call("del may/alice")
                self.cluster.call("coats/7=secret")
                response = connection.read()
            return not response.startswith(("nothing new", *RETRY)) and response
        self.assertEqual(wait_until(attempt, "a watch outlasts the revocation"), DENIED)

    def test_a_session_keeps_its_owner_through_a_snapshot_and_a_restart(self):
        cluster = self.cluster
        hers = self.call_as("alice", "open session").split()[1]
        roots = cluster.call("open session").split()[1]
        secret = cluster.call(f"{roots}#1 if x 0 get safe/code")
        cluster.call_all([f"k{number}=v" for number in range(1000)])
        wait_until(lambda: all(map(data_file.snapshot_index, cluster.running())), "all compact")
        cluster.restart()
        for request in f"{roots}#1 coats/7=x", f"{roots}#9 coats/7=x":
            self.assertEqual(self.call_as("alice", request), DENIED)
        self.assertEqual(cluster.call(f"{roots}#1 if x 0 get safe/code"), secret)
        self.assertEqual(self.call_as("alice", f"{hers}#1 add coats/n 1"), "1")

    def test_no_session_keeps_a_conditional_listing(self) -> None:
        session = self.call_as("alice", "open session").split()[1]
        for name in "Ada", "Bob":  # a session would repeat the first result
            self.cluster.call(f"coats/7={name}")
            self.assertIn(name, self.call_as("alice", f"{session}#1 if coats/x 0 list coats/"))
        self.assertEqual(self.call_as("alice", f"{session}#2 if coats/x 0 list safe/"), DENIED)

    def test_the_client_stops_when_its_output_is_closed(self) -> None:
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        for arguments in [], ["S1", "status"]:
            result = subprocess.run(
                [CLIENT, *arguments], input=b"add n 1\n" * 5, cwd=self.cluster.directory,
                env=self.cluster.environment, stdout=writer, stderr=subprocess.PIPE,
                timeout=DEADLINE, check=False)
            self.assertEqual(result.returncode, 1)
            self.assertIn(b"cannot print the response", result.stderr)
        self.assertRegex(self.cluster.call("get n"), "^1 at ")

    def test_the_client_acts_as_its_user(self):
        for user, output, code in ("root", "4711 at revision", 0), ("alice", DENIED, 1):
            result = self.run_program(CLIENT, "get", "safe/code", RAFT_USER=user)
            self.assertIn(output, result.stdout)
            self.assertEqual(result.returncode, code)


class DataFile(SecurityTest):
    def test_other_accounts_cannot_read_a_new_file_or_one_from_before(self) -> None:
        server = self.cluster[1]
        for _ in range(2):
            server.start(umask=0o022)
            wait_until(server.file.exists, "the server has saved its state")
            server.kill()
            self.assertEqual(server.file.stat().st_mode & 0o077, 0)
            server.file.chmod(0o644)


class Chapter11Files(SecurityTest):
    def test_the_stored_files_of_a_release(self):
        archive = ROOT / "tests/stored_data/94f2edb6/plain-1/store.tar.xz"
        subprocess.run(["tar", "-xJf", archive], cwd=self.cluster.directory, check=True)
        self.cluster.start()
        for pair in json.loads((self.cluster.directory / "expected.json").read_bytes()):
            request, response = (text.encode().decode("latin-1") for text in pair)
            self.assertEqual(self.cluster.call(request), response)

    def test_a_log_with_lines_that_look_like_users_gives_the_same_state(self):
        reads = ["list m", "list x", "watch x 0", "1#1 add x 1", "renew 1"]
        with Cluster(PROGRAMS / "plain-server-store") as old:
            old.start()
            for line in ("open session", "1#1 add x 1", "root x=2", "as root x=3", "root\tx=4",
                         "may/alice=y", "grant 3600", "lease 1 x2=5"):
                old.call(line)
            expected = [old.call(line) for line in reads]
            old.kill()
            for file in old.directory.glob("service?.data"):
                shutil.copy(file, self.cluster.directory)
        self.cluster.start()
        self.cluster.call("get x")  # waits until the leader has applied the log
        self.assertEqual([self.cluster.call(line) for line in reads], expected)


if __name__ == "__main__":
    unittest.main()
