#!/usr/bin/python3
"""Users and roles, from outside: as etcdctl and HTTP see them, who were written for etcd.

    auth_test.py RAFTD

What went wrong in etcd stands here by its number, where it was not the store that was wrong;
tests/raftd/security/advisories_test.cpp has the rest.
"""

import base64
import contextlib
import http.client
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request

from cluster import NO_JWT, PATIENCE, Cluster, environment, has_jwt

RAFTD = os.path.abspath(sys.argv[1])
SECRETS = ("root-password", "alice-password")
ROOT = ("--user", "root:root-password")
ALICE = ("--user", "alice:alice-password")


def in_base64(text):
    """As JSON has bytes."""
    return base64.b64encode(text.encode()).decode()


class Guarded:
    """A cluster in which everybody must say who he is. Alice may do everything below a/, and there
    is a secret."""

    size = 3
    options = ("--bcrypt-cost", "4", "--snapshot-count", "40")

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp()
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        cls.cluster = Cluster(RAFTD, cls.folder, *cls.options, "--trace", "trace", size=cls.size)
        cls.addClassCleanup(cls.cluster.stop, signal.SIGKILL)
        cls.cluster.start()
        cls.cluster.leader()
        etcdctl = cls.cluster.etcdctl
        etcdctl("put", "secret", "42")
        etcdctl("user", "add", "root:root-password")
        etcdctl("user", "add", "alice:alice-password")
        etcdctl("role", "add", "a")
        etcdctl("role", "grant-permission", "a", "--prefix=true", "readwrite", "a/")
        etcdctl("user", "grant-role", "alice", "a")
        etcdctl("auth", "enable")
        cls.catch_up()

    @classmethod
    def catch_up(cls):
        """A member judges some requests by itself, from as much of the log as it has executed."""
        for member in cls.cluster.members:
            member.wait_until_it_says("serving HTTP")
            member.call("/v3/auth/status")

    def etcdctl(self, *words, **more):
        """What etcdctl prints."""
        return self.cluster.etcdctl(*words, **more)

    def refused(self, *words, why="permission denied", at=None):
        """Checks that etcdctl complains, and of this."""
        with self.assertRaisesRegex(RuntimeError, why):
            self.etcdctl(*words, at=at)

    @staticmethod
    def ask_at(member, path, request, token=""):
        """The code and the answer of HTTP."""
        headers = {"Authorization": token} if token else {}
        body = None if request is None else json.dumps(request).encode()
        asked = urllib.request.Request(f"http://127.0.0.1:{member.http_port}{path}", body,
                                       headers)
        try:
            with urllib.request.urlopen(asked, timeout=PATIENCE) as answer:
                return answer.status, json.load(answer)
        except urllib.error.HTTPError as error:
            with error:
                return error.code, json.load(error)

    @classmethod
    def log_in_at(cls, member, name):
        """A token."""
        return cls.ask_at(member, "/v3/auth/authenticate",
                          {"name": name, "password": f"{name}-password"})[1]["token"]

    @classmethod
    def read(cls, member, token):
        """The code of an answer to who shows this."""
        return cls.ask_at(member, "/v3/kv/range", {"key": in_base64("a/1")}, token)[0]

    def ask(self, path, request, token="", at=None):
        """The same of any member."""
        return self.ask_at(at or self.cluster.members[0], path, request, token)

    def first_line_of(self, path, request, token):
        """Of an answer that goes on."""
        port = self.cluster.members[0].http_port
        asked = urllib.request.Request(f"http://127.0.0.1:{port}{path}",
                                       json.dumps(request).encode(), {"Authorization": token})
        with urllib.request.urlopen(asked, timeout=PATIENCE) as answer:
            return json.loads(answer.readline())

    def log_in(self, name="alice", at=None):
        """A token, of any member."""
        return self.log_in_at(at or self.cluster.members[0], name)

    # ---- users and roles

    def test_nobody_gets_in_without_a_name(self):
        self.refused("get", "secret", why="user name is empty")
        self.refused("put", "secret", "x", why="user name is empty")
        self.refused("watch", "secret", why="user name is empty")
        self.refused("get", "secret", "--user", "alice:wrong", why="authentication failed")
        self.refused("get", "secret", "--user", "nobody:wrong", why="authentication failed")

    def test_a_user_may_do_what_his_roles_permit(self):
        self.etcdctl("put", "a/1", "x", *ALICE)
        self.assertEqual(self.etcdctl("get", "a/1", *ALICE), "a/1\nx")
        self.refused("get", "secret", *ALICE)
        self.refused("get", "a", "--from-key", *ALICE)
        self.refused("put", "secret", "x", *ALICE)
        self.refused("del", "secret", *ALICE)
        self.assertEqual(self.etcdctl("get", "secret", *ROOT), "secret\n42")

    def test_the_role_root_has_all_keys_as_in_etcd(self):
        printed = self.etcdctl("role", "get", "root", *ROOT)
        self.assertEqual(printed.count("\t[, <open ended>"), 2, printed)
        self.assertNotIn("\0", printed)

    def test_root_makes_users_and_roles_and_takes_them_away(self):
        self.etcdctl("user", "add", "bob:first", *ROOT)
        self.etcdctl("role", "add", "one-key", *ROOT)
        self.etcdctl("role", "grant-permission", "one-key", "read", "bob", *ROOT)
        self.etcdctl("user", "grant-role", "bob", "one-key", *ROOT)
        self.assertIn("bob", self.etcdctl("user", "list", *ROOT).split())
        self.assertIn("one-key", self.etcdctl("role", "list", *ROOT).split())
        self.assertIn("Roles: one-key", self.etcdctl("user", "get", "bob", "--user", "bob:first"))
        self.assertIn("KV Read:\n\tbob", self.etcdctl("role", "get", "one-key", *ROOT))
        self.etcdctl("get", "bob", "--user", "bob:first")
        self.refused("user", "get", "alice", "--user", "bob:first")
        self.refused("user", "list", "--user", "bob:first")
        self.etcdctl("user", "passwd", "bob", "--interactive=false", *ROOT, typed="second\n")
        self.refused("get", "bob", "--user", "bob:first", why="authentication failed")
        self.etcdctl("get", "bob", "--user", "bob:second")
        self.etcdctl("role", "revoke-permission", "one-key", "bob", *ROOT)
        self.refused("get", "bob", "--user", "bob:second")
        self.etcdctl("user", "revoke-role", "bob", "one-key", *ROOT)
        self.etcdctl("role", "delete", "one-key", *ROOT)
        self.etcdctl("user", "delete", "bob", *ROOT)
        self.refused("get", "bob", "--user", "bob:second", why="authentication failed")

    def test_the_maintenance_of_the_cluster_is_for_root(self):
        some_id = self.etcdctl("member", "list", *ALICE).split(",")[0]
        self.etcdctl("endpoint", "status", *ALICE)
        for words in (("compaction", "2"), ("defrag",), ("auth", "disable"),
                      ("member", "remove", some_id), ("endpoint", "hashkv"),
                      ("member", "add", "x", "--peer-urls=http://127.0.0.1:1")):
            with self.subTest(words), self.assertRaises(RuntimeError):
                self.etcdctl(*words, *ALICE)
        self.assertEqual(self.etcdctl("alarm", "list", *ALICE), "")
        raised = {"action": "ACTIVATE", "memberID": "1", "alarm": "NOSPACE"}
        self.assertEqual(self.ask("/v3/maintenance/alarm", raised, self.log_in())[0], 403)

    def test_cve_2026_33413_what_has_no_key_needs_a_name_too(self):
        for path in ("/v3/cluster/member/list", "/v3/maintenance/alarm", "/v3/maintenance/status",
                     "/v3/lease/grant", "/v3/lease/leases", "/v3/kv/compaction",
                     "/v3/maintenance/hash", "/v3/maintenance/defragment", "/v3/auth/user/list"):
            code, answer = self.ask(path, {})
            self.assertEqual((code, answer.get("error")), (400, "etcdserver: user name is empty"),
                             path)
        code, answer = self.ask("/v3/auth/status", {})
        self.assertEqual((code, answer["enabled"]), (200, True), "only this everybody may know")

    # ---- watches and leases

    @contextlib.contextmanager
    def watching(self, *words):
        """A watch by etcdctl that misses nothing, however late it begins."""
        with subprocess.Popen(self.cluster.command("watch", "--rev=1", *words),
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8",
                              env=environment()) as watch:
            try:
                yield watch
            finally:
                watch.kill()

    def test_a_watch_ends_with_the_role_that_permitted_it(self):
        self.etcdctl("user", "add", "carol:pw", *ROOT)
        self.etcdctl("role", "add", "c", *ROOT)
        self.etcdctl("role", "grant-permission", "c", "read", "carol", *ROOT)
        self.etcdctl("user", "grant-role", "carol", "c", *ROOT)
        with self.watching("carol", "--user", "carol:pw") as watch:
            self.etcdctl("put", "carol", "1", *ROOT)
            self.assertEqual([watch.stdout.readline().strip() for _ in range(3)],
                             ["PUT", "carol", "1"])
            self.etcdctl("role", "add", "of-others", *ROOT)
            self.etcdctl("put", "carol", "2", *ROOT)
            self.assertEqual([watch.stdout.readline().strip() for _ in range(3)],
                             ["PUT", "carol", "2"])
            self.etcdctl("user", "revoke-role", "carol", "c", *ROOT)
            self.etcdctl("put", "carol", "hidden", *ROOT)
            said = watch.communicate(timeout=PATIENCE)[0]
        self.assertNotIn("hidden", said)
        self.assertIn("canceled by the server", said)

    def test_so_does_whatever_else_goes_on_telling(self):
        self.etcdctl("user", "add", "frank:frank-password", *ROOT)
        self.etcdctl("role", "add", "f", *ROOT)
        self.etcdctl("role", "grant-permission", "f", "read", "", "--from-key", *ROOT)
        for method, path in (("POST", "/v3/election/observe"), ("GET", "/trace")):
            one = self.cluster.members[0].connection()
            with self.subTest(path), contextlib.closing(one):
                self.etcdctl("user", "grant-role", "frank", "f", *ROOT)
                self.etcdctl("put", "vote/1", "open", *ROOT)
                one.request(method, path, json.dumps({"name": in_base64("vote")}),
                            {"Authorization": self.log_in("frank")})
                answer = one.getresponse()
                self.assertEqual(answer.status, 200)
                self.etcdctl("user", "revoke-role", "frank", "f", *ROOT)
                self.etcdctl("put", "vote/1", "for-" + method, *ROOT)
                with contextlib.suppress(http.client.IncompleteRead):
                    for line in answer:
                        for secret in ("for-" + method, in_base64("for-" + method)):
                            self.assertNotIn(secret, line.decode())

    def test_ghsa_xg4h_6gfc_h4m8_a_watch_hears_the_keys_that_were_granted_and_no_other(self):
        self.etcdctl("user", "add", "dave:pw", *ROOT)
        self.etcdctl("role", "add", "d", *ROOT)
        self.etcdctl("role", "grant-permission", "d", "read", "dave", *ROOT)
        self.etcdctl("user", "grant-role", "dave", "d", *ROOT)
        for words in (("dave", "--prefix"), ("dave", "dave2"), ("x",)):
            with self.watching(*words, "--user", "dave:pw") as watch:
                self.etcdctl("put", "dave1", "hidden", *ROOT)
                said = watch.communicate(timeout=PATIENCE)[0]
            self.assertNotIn("hidden", said)
            self.assertIn("permission denied", said, words)
        # etcdctl cannot say "and all behind it", HTTP can.
        create = {"create_request": {"key": in_base64("dave"), "range_end": in_base64("\0")}}
        token = self.ask("/v3/auth/authenticate", {"name": "dave", "password": "pw"})[1]["token"]
        told = self.first_line_of("/v3/watch", create, token)["result"]
        self.assertTrue(told.get("created") and told.get("canceled"), told)
        self.assertIn("permission denied", told["cancel_reason"])

    def test_a_lease_belongs_to_those_who_may_write_its_keys(self):
        lease = self.etcdctl("lease", "grant", "600", *ALICE).split()[1]
        self.etcdctl("put", "a/leased", "x", "--lease", lease, *ALICE)
        self.assertIn("a/leased", self.etcdctl("lease", "timetolive", lease, "--keys", *ALICE))
        self.etcdctl("lease", "keep-alive", "--once", lease, *ALICE)
        self.etcdctl("put", "secret-lease", "x", "--lease", lease, *ROOT)
        self.catch_up()
        self.refused("lease", "timetolive", lease, "--keys", *ALICE)
        self.assertNotIn("secret", self.etcdctl("lease", "timetolive", lease, *ALICE))
        self.refused("lease", "revoke", lease, *ALICE)
        self.refused("lease", "keep-alive", "--once", lease, *ALICE)
        self.refused("lease", "list", *ALICE)
        self.etcdctl("lease", "revoke", lease, *ROOT)
        self.assertEqual(self.etcdctl("get", "a/leased", *ALICE), "")

    def test_a_lease_runs_out_though_nobody_asks_for_it(self):
        token = self.log_in()
        lease = self.ask("/v3/lease/grant", {"TTL": 3}, token)[1]["ID"]
        put = {"key": in_base64("a/short"), "lease": lease}
        self.assertEqual(self.ask("/v3/kv/put", put, token)[0], 200)
        end = time.monotonic() + PATIENCE
        while self.etcdctl("get", "a/short", *ALICE):
            self.assertLess(time.monotonic(), end, "a member must be allowed to end it")
            time.sleep(0.2)

    # ---- tokens

    def test_a_token_is_good_at_every_member(self):
        request = {"key": in_base64("a/token"), "value": in_base64("x")}
        for giver in self.cluster.members:
            token = self.log_in(at=giver)
            for member in self.cluster.members:
                self.assertEqual(self.ask("/v3/kv/put", request, token, member)[0], 200)
                self.assertEqual(self.ask("/v3/kv/put", request, "Bearer " + token, member)[0], 200)
                self.assertEqual(self.ask("/v3/kv/range", {"key": in_base64("secret")}, token,
                                          member)[0], 403)

    def test_what_is_no_token_opens_nothing(self):
        token = self.log_in()
        for wrong in ("x", token + "x", token[:-1], "Bearer", "\u00e9\u00ff", "..", "9" * 5000):
            code, answer = self.ask("/v3/kv/range", {"key": in_base64("a/1")}, wrong)
            self.assertEqual((code, answer["error"]), (401, "etcdserver: invalid auth token"))

    def test_a_token_goes_with_the_password(self):
        self.etcdctl("user", "add", "erin:erin-password", *ROOT)
        token = self.log_in("erin")
        self.assertEqual(self.ask("/v3/auth/user/get", {"name": "erin"}, token)[0], 200)
        self.etcdctl("user", "passwd", "erin", "--interactive=false", *ROOT, typed="new\n")
        self.assertEqual(self.ask("/v3/auth/user/get", {"name": "erin"}, token)[0], 401)

    def test_locks_and_backups_ask_who_wants_them(self):
        self.refused("lock", "secret-lock", "true", *ALICE)
        stolen = os.path.join(self.folder, "stolen")
        self.refused("snapshot", "save", stolen, *ALICE, at=self.cluster.members[0])
        self.assertEqual(self.etcdctl(*ALICE, "lock", "a/lock", "echo", "mine"), "mine")

    def test_who_begins_with_a_backup_knows_the_users(self):
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        backup = os.path.join(folder, "backup")
        self.etcdctl(*ROOT, "snapshot", "save", backup, at=self.cluster.members[0])
        restored = Cluster(RAFTD, folder, size=1)
        self.addCleanup(restored.stop, signal.SIGKILL)
        (member,) = restored.members
        subprocess.run([RAFTD, "snapshot", "restore", backup, "--name", member.name,
                        "--initial-cluster", f"{member.name}={member.peer_url}",
                        "--bump-revision", "1000"],
                       cwd=folder, check=True, capture_output=True, timeout=PATIENCE)
        restored.start()
        member.wait_until_it_says("elected leader")
        with self.assertRaisesRegex(RuntimeError, "user name is empty"):
            restored.etcdctl("get", "secret")
        with self.assertRaisesRegex(RuntimeError, "permission denied"):
            restored.etcdctl("get", "secret", *ALICE)
        self.assertEqual(restored.etcdctl("get", "secret", *ROOT), "secret\n42")

    def test_what_a_member_tells_of_its_run_is_for_root(self):
        self.assertEqual(self.ask("/trace", None)[0], 400)
        self.assertEqual(self.ask("/trace", None, self.log_in())[0], 403)

    def test_who_may_read_every_key_may_look_on(self):
        self.etcdctl("user", "add", "onlooker:onlooker-password", *ROOT)
        self.etcdctl("role", "add", "all", *ROOT)
        self.etcdctl("role", "grant-permission", "all", "read", "", "--from-key", *ROOT)
        self.etcdctl("user", "grant-role", "onlooker", "all", *ROOT)
        self.assertEqual(self.ask("/members", None, self.log_in())[0], 403)
        self.assertEqual(self.ask("/members", None, self.log_in("onlooker"))[0], 200)

    def test_cve_2021_28235_ghsa_528j_etcd_20941_no_password_or_token_is_written_anywhere(self):
        token = self.log_in()
        self.ask("/v3/kv/range", {"key": in_base64("a/1")}, token)
        self.ask("/v3/kv/range", {"key": in_base64("a/1")}, token + "x")
        self.refused("get", "a/1", "--user", "alice:not-my-password", why="authentication failed")
        self.is_written_nowhere(*SECRETS, "not-my-password", token)

    def test_what_a_stranger_wants_to_write_does_not_even_reach_the_log(self):
        self.refused("put", "graffiti", "x", why="user name is empty")
        self.refused("role", "add", "graffiti", why="user name is empty")
        self.is_written_nowhere("graffiti")

    def is_written_nowhere(self, *secrets):
        """In no log line, trace or metric, and on no disk."""
        places = [f"file://{folder}/{name}" for folder, _, names in os.walk(self.folder)
                  for name in names]
        self.assertGreater(len(places), 4 * self.size - 1)
        for place in places + [member.http_url + "/metrics" for member in self.cluster.members]:
            try:
                with urllib.request.urlopen(place, timeout=PATIENCE) as opened:
                    content = opened.read()
            except urllib.error.URLError as error:  # a snapshot may have replaced it
                self.assertIsInstance(error.reason, FileNotFoundError)
                continue
            self.assertEqual([one for one in secrets if one.encode() in content], [], place)

    def test_who_starts_again_still_knows_everybody(self):
        token = self.log_in()
        for number in range(60):  # more than a snapshot has
            request = {"key": in_base64(f"a/{number}"), "value": in_base64("x")}
            self.assertEqual(self.ask("/v3/kv/put", request, token)[0], 200)
        self.cluster.stop(signal.SIGKILL)
        self.cluster.start()
        for member in self.cluster.members:
            member.wait_until_it_says("elected leader")
        self.catch_up()
        self.refused("get", "secret", why="user name is empty")
        self.refused("get", "secret", *ALICE)
        self.assertEqual(self.etcdctl("get", "secret", *ROOT), "secret\n42")
        self.assertEqual(self.ask("/v3/kv/range", {"key": in_base64("a/1")}, token)[0], 200)


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class ThreeMembers(Guarded, unittest.TestCase):
    """What is asked of one is often done by another."""


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class OneMember(Guarded, unittest.TestCase):
    """The same by itself."""

    size = 1


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class SimpleTokens(unittest.TestCase):
    """They live for as long as they are used."""

    def test_a_token_is_forgotten_when_it_was_not_used_for_long(self):
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        cluster = Cluster(RAFTD, folder, "--bcrypt-cost", "4", "--auth-token-ttl", "6")
        self.addCleanup(cluster.stop, signal.SIGKILL)
        cluster.start()
        cluster.leader()
        cluster.etcdctl("user", "add", "root:root-password")
        cluster.etcdctl("auth", "enable")
        token = Guarded.log_in_at(cluster.members[0], "root")
        end = time.monotonic() + 7
        while time.monotonic() < end:
            for member in cluster.members:
                self.assertEqual(Guarded.read(member, token), 200)
            time.sleep(0.2)
        time.sleep(6.5)
        self.assertEqual(Guarded.read(cluster.members[0], token), 401)


class TheFirstUser(unittest.TestCase):
    """`raftd enable-auth`, for who begins with a cluster that believes everybody."""

    def start(self):
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        cluster = Cluster(RAFTD, folder, "--bcrypt-cost", "4")
        self.addCleanup(cluster.stop, signal.SIGKILL)
        cluster.start()
        return cluster, os.path.join(folder, "root.password")

    def test_a_password_in_the_file_may_contain_spaces(self):
        cluster, file = self.start()
        with open(file, "wb") as out:
            out.write(b"\xef\xbb\xbfcorrect horse battery\r\n")
        subprocess.run([RAFTD, "enable-auth", file, "--endpoint", cluster.members[0].client_url],
                       check=True, capture_output=True, timeout=4 * PATIENCE)
        root = {"name": "root", "password": "correct horse battery"}
        self.assertEqual(Guarded.ask_at(cluster.members[0], "/v3/auth/authenticate", root)[0], 200)

    def test_root_has_a_password_that_is_shown_once_and_kept(self):
        cluster, file = self.start()

        def enable_auth():
            return subprocess.run(
                [RAFTD, "enable-auth", file, "--endpoint", cluster.members[1].client_url],
                check=True, capture_output=True, encoding="utf-8", timeout=4 * PATIENCE).stdout

        said = enable_auth()
        with open(file, encoding="utf-8") as kept:
            password = kept.read().strip()
        self.assertIn(password, said)
        self.assertGreater(len(password), 20)
        self.assertEqual(os.stat(file).st_mode & 0o777, 0o600)
        read = {"key": in_base64("k")}
        first = cluster.members[0]
        self.assertEqual(Guarded.ask_at(first, "/v3/kv/range", read)[0], 400)
        root = {"name": "root", "password": password}
        token = Guarded.ask_at(first, "/v3/auth/authenticate", root)[1]["token"]
        self.assertEqual(Guarded.ask_at(first, "/v3/kv/range", read, token)[0], 200)
        self.assertNotIn(password, enable_auth())
        self.assertEqual(Guarded.ask_at(first, "/v3/kv/range", read, token)[0], 200)


@unittest.skipUnless(shutil.which("openssl"), "openssl is not installed")
@unittest.skipUnless(has_jwt(RAFTD), NO_JWT)
class SignedTokens(unittest.TestCase):
    """Tokens that say themselves for whom they stand."""

    kinds = {"RS256": ("RSA", "-pkeyopt", "rsa_keygen_bits:2048"),
             "ES256": ("EC", "-pkeyopt", "ec_paramgen_curve:P-256"), "EdDSA": ("ED25519",)}

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)

    def file(self, name):
        """Where it is."""
        return os.path.join(self.folder, name)

    def make_key(self, name, method):
        """A private key, and its public half."""
        run = ["openssl", "genpkey", "-algorithm", *self.kinds[method], "-out", self.file(name)]
        subprocess.run(run, check=True, capture_output=True)
        subprocess.run(["openssl", "pkey", "-in", self.file(name), "-pubout", "-out",
                        self.file(name + ".pub")], check=True, capture_output=True)

    def started(self, method, *more):
        """A member that makes such tokens, with a user."""
        options = ("jwt", "sign-method=" + method, "pub-key=" + self.file("keys"),
                   "priv-key=" + self.file("key"), *more)
        cluster = Cluster(RAFTD, self.folder, "--bcrypt-cost", "4", "--auth-token",
                          ",".join(options), size=1)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        cluster.start()
        cluster.leader()
        cluster.etcdctl("user", "add", "root:root-password")
        cluster.etcdctl("auth", "enable")
        return cluster

    def change(self, name, *parts):
        """Gives a file another content, in one go."""
        with open(self.file("new"), "wb") as new:
            for part in parts:
                with open(self.file(part), "rb") as old:
                    new.write(old.read())
        os.chmod(self.file("new"), 0o600)
        os.rename(self.file("new"), self.file(name))

    def test_each_method_makes_tokens_that_it_knows(self):
        for method in self.kinds:
            with self.subTest(method):
                self.make_key("key", method)
                self.change("keys", "key.pub")
                cluster = self.started(method)
                cluster.etcdctl("put", "k", "v", *ROOT)
                token = Guarded.log_in_at(cluster.members[0], "root")
                head, claims, signature = token.split(".")
                self.assertEqual(Guarded.read(cluster.members[0], token), 200)
                none = base64.urlsafe_b64encode(b'{"alg":"none"}').decode().rstrip("=")
                for wrong in (f"{none}.{claims}.", f"{none}.{claims}.{signature}",
                              f"{head}.{claims}.", f"{head}.{claims}.{signature[:-8]}AAAAAAAA",
                              f"{head}.{claims[:-4]}AAAA.{signature}", f"{head}.{signature}"):
                    self.assertEqual(Guarded.read(cluster.members[0], wrong), 401, wrong)
                cluster.stop()
                shutil.rmtree(self.file("a.raft"))

    def test_a_key_is_changed_while_the_member_runs(self):
        self.make_key("key", "EdDSA")
        self.make_key("next", "EdDSA")
        self.change("keys", "key.pub")
        (member,) = self.started("EdDSA").members
        old = Guarded.log_in_at(member, "root")
        self.change("keys", "key.pub", "next.pub")
        self.change("key", "next")
        new = Guarded.log_in_at(member, "root")
        self.assertEqual([Guarded.read(member, token) for token in (old, new)], [200, 200])
        self.change("keys", "next.pub")
        end = time.monotonic() + PATIENCE
        while Guarded.read(member, old) != 401:
            self.assertLess(time.monotonic(), end, "a key that was taken away is still good")
            time.sleep(0.5)
        self.assertEqual(Guarded.read(member, new), 200)

    def test_a_token_ends_when_it_says(self):
        self.make_key("key", "ES256")
        self.change("keys", "key.pub")
        (member,) = self.started("ES256", "ttl=2s").members
        token = Guarded.log_in_at(member, "root")
        time.sleep(3)
        self.assertEqual(Guarded.read(member, token), 401)

    def test_options_that_make_no_sense_are_refused_with_a_remedy(self):
        self.make_key("key", "EdDSA")
        os.chmod(self.file("key"), 0o644)
        for options, remedy in (("jwt", "'simple' or 'jwt,"), ("jwt,ttl=5m", "sign-method"),
                                ("jwt,sign-method=XS256", "one of RS256, RS384"),
                                ("jwt,sign-method=EdDSA", "pub-key, priv-key or both"),
                                (f"jwt,sign-method=RS256,priv-key={self.file('key')}", "RS256"),
                                (f"jwt,sign-method=EdDSA,priv-key={self.file('key')}", "chmod 600"),
                                ("jwt,sign-method=EdDSA,pub-key=/nowhere", "/nowhere"),
                                ("jwt,sign-method=EdDSA,ttl=soon", "a duration like")):
            done = subprocess.run([RAFTD, "--auth-token", options], capture_output=True,
                                  encoding="utf-8", timeout=PATIENCE, check=False, cwd=self.folder)
            self.assertEqual(done.returncode, 2)
            self.assertIn(remedy, done.stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
