#!/usr/bin/python3
"""The options of `raftd snapshot`, and data directories that are missing or belong to etcd.

    restore_test.py RAFTD [TEST]
"""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace

from cluster import PATIENCE, Cluster, Etcd, find_etcd
from faulty_machine import FaultyMachine
from grpc_client import ALL_KEYS
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
QUICK = ("--heartbeat-interval", "20", "--election-timeout", "200", "--bcrypt-cost", "4")
MIGRATION_PAGE = "docs/operations/etcd-compatibility.md"


class Commands(unittest.TestCase):
    folder = Path()

    def run_command(self, command, variables=None):
        return subprocess.run(command, cwd=self.folder, capture_output=True, encoding="utf-8",
                              env=os.environ | (variables or {}), timeout=PATIENCE, check=False)

    def snapshot(self, *words):
        return self.run_command([RAFTD, "snapshot", *words])

    def assert_succeeds(self, done):
        self.assertEqual(done.returncode, 0, done.stderr)

    def assert_fails(self, done, code, message):
        self.assertEqual(done.returncode, code, done.stderr)
        self.assertIn(message, done.stdout + done.stderr)


class OneMember(Commands):
    def setUp(self):
        self.cluster = GrpcCluster(self.addCleanup, RAFTD, *QUICK, size=1).start()
        (self.member,) = self.cluster.members
        self.folder = Path(self.member.folder)
        self.client = self.cluster.client(self.member)
        self.save = ("save", "backup", "--endpoint", self.member.client_url)
        for value in (b"1", b"2"):
            self.client.call("Put", key=b"key", value=value)

    def restore(self, *options):
        return self.snapshot("restore", "backup", "--name", "a",
                             "--initial-cluster", "a=" + self.member.peer_url, *options)

    def test_save_logs_in(self):
        self.assert_succeeds(self.snapshot(*self.save, "--user", "root:not-enabled-yet"))
        (self.folder / "backup").unlink()
        for name in ("root", "guest"):
            self.client.call("UserAdd", name=name, password="a: b")
        self.client.call("UserGrantRole", user="root", role="root")
        self.client.call("AuthEnable")
        (self.folder / "password").write_bytes(b"a: b\r\n")
        for options, code, message in (
                ((), 1, "Add --user"),
                (("--user", "guest:a: b"), 1, "Use a --user with the root role"),
                (("--user", "root:wrong"), 1, "cannot log in as 'root'"),
                (("--user", "root"), 1, "--user needs a password"),
                (("--user", "root", "--password-file", "missing"), 1, "cannot read a password"),
                (("--password", "a: b"), 2, "--user")):
            self.assert_fails(self.snapshot(*self.save, *options), code, message)
            self.assertEqual(list(self.folder.glob("backup*")), [])
        for options in (("root:a: b",), ("root", "--password", "a: b"),
                        ("root", "--password-file", "password")):
            done = self.snapshot(*self.save, "--user", *options)
            self.assert_succeeds(done)
            self.assertIn("revision  3\n", done.stdout)

    def test_save_syncs_before_and_after_renaming_the_file(self):
        process = SimpleNamespace(folder=self.folder, name="save", variables={})
        machine = FaultyMachine(process)
        for sync, file in ((1, "backup.part"), (2, "backup")):
            machine.die_at_sync(sync)
            done = self.run_command([RAFTD, "snapshot", *self.save], process.variables)
            self.assertEqual(done.returncode, -signal.SIGKILL)
            self.assertEqual([path.name for path in self.folder.glob("backup*")], [file])

    def test_a_backup_is_private_even_if_an_unfinished_file_was_not(self):
        unfinished = self.folder / "backup.part"
        unfinished.write_bytes(b"left by another program")
        unfinished.chmod(0o644)
        self.assert_succeeds(self.snapshot(*self.save))
        self.assertEqual((self.folder / "backup").stat().st_mode & 0o777, 0o600)

    def test_a_bumped_revision_makes_watchers_reload(self):
        self.assert_succeeds(self.snapshot(*self.save))
        saved = self.client.call("Range", **ALL_KEYS)
        lost = self.client.call("Put", key=b"key", value=b"lost").header.revision
        self.member.stop()
        shutil.rmtree(self.folder / "a.raft")
        self.assert_succeeds(self.restore("--bump-revision", "1000000000"))
        self.cluster.start()

        restored = self.client.call("Range", **ALL_KEYS)
        bumped = saved.header.revision + 1_000_000_000
        self.assertEqual((restored.header.revision, restored.kvs), (bumped, saved.kvs))
        with self.client.stream("Watch") as watch:
            watch.send(create_request={"key": b"key", "start_revision": lost + 1})
            self.assertTrue(watch.receive().created)
            self.assertEqual(watch.receive().compact_revision, bumped)
            watch.send(create_request={"key": b"key", "start_revision": bumped + 1})
            self.assertTrue(watch.receive().created)
            self.client.call("Put", key=b"key", value=b"3")
            (event,) = watch.receive().events
            self.assertEqual((event.kv.mod_revision, event.kv.version), (bumped + 1, 3))

    def test_members_with_different_bumps_are_different_clusters(self):
        self.assert_succeeds(self.snapshot(*self.save))
        identities = []
        for directory, *bump in (("x", "5"), ("y", "5", "--mark-compacted"), ("z", "6")):
            self.assert_succeeds(self.restore("--data-dir", directory, "--bump-revision", *bump))
            identities.append((self.folder / directory / "identity").read_bytes())
        self.assertEqual(identities[0], identities[1])
        self.assertNotEqual(identities[0], identities[2])

    def test_a_rejected_restore_creates_nothing(self):
        self.assert_succeeds(self.snapshot(*self.save))
        bump = ("--mark-compacted", "--bump-revision")
        for options, code, message in (
                ((*bump, "0"), 2, "requires a --bump-revision above 0"),
                *((("--bump-revision", bad), 2, "--bump-revision")
                  for bad in ("", "-1", "1e9", str(2**64)))):
            self.assert_fails(self.restore("--data-dir", "new/a", *options), code, message)
            self.assertFalse((self.folder / "new").exists())

    def test_a_bump_that_is_missing_or_could_overflow_leaves_only_the_marker(self):
        self.assert_succeeds(self.snapshot(*self.save))
        for name, options, code, message in (
                ("x", (), 2, "needs --bump-revision"),
                ("y", ("--mark-compacted",), 2, "needs --bump-revision"),
                ("z", ("--bump-revision", str(2**62)), 1, f"must be at most {2**62 - 3}")):
            self.assert_fails(self.restore("--data-dir", name, *options), code, message)
            self.assertEqual([file.name for file in (self.folder / name).iterdir()], ["restoring"])

    def test_missing_parent_directories_are_created(self):
        self.assert_succeeds(self.snapshot(*self.save))
        self.assert_succeeds(self.restore("--data-dir", "restored/below/a/", "--bump-revision=0"))
        self.assert_fails(self.restore("--data-dir", "backup/below/a", "--bump-revision=0"), 1,
                          "cannot create the directory backup/below")
        self.member.stop()
        self.member.command += ["--data-dir", str(self.folder / "started/below/a")]
        self.cluster.start()
        for top in ("restored", "started"):
            self.assertTrue((self.folder / top / "below/a/identity").is_file())
            self.assertEqual((self.folder / top).stat().st_mode & 0o777, 0o700)

    def test_a_member_keeps_running_beside_files_of_etcd(self):
        self.member.stop()
        (self.folder / "a.raft/member/wal").mkdir(parents=True)
        (self.folder / "a.etcd/member/snap").mkdir(parents=True)
        self.cluster.start()
        self.assertEqual(self.client.call("Range", key=b"key").kvs[0].value, b"2")


class BesideEtcd(Commands):
    """raftd replaces etcd, and keeps its command line, variables and configuration file."""

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.member,) = Cluster(RAFTD, str(self.folder), size=1).members
        self.addCleanup(self.member.stop, signal.SIGKILL)
        self.start = [RAFTD, "--listen-client-urls", self.member.client_url, "--listen-peer-urls",
                      self.member.peer_url, "--listen-client-http-urls", "none"]
        for directory in ("default.etcd", "m1.etcd", "lib/default", "old"):
            (self.folder / directory / "member/snap").mkdir(parents=True)
        for name, text in (("named", "name: m1"), ("old", "data-dir: old"),
                           ("new", "data-dir: from-file")):
            (self.folder / f"{name}.yml").write_text(text + "\n", encoding="utf-8")

    def test_it_does_not_start_empty(self) -> None:
        files = sorted(self.folder.rglob("*"))
        for found, options, variables in (
                ("default.etcd", (), {}),
                ("default.etcd", ("--data-dir=",), {}),
                ("m1.etcd", ("--name", "m1"), {}),
                ("m1.etcd", (), {"ETCD_NAME": "m1"}),
                ("m1.etcd", ("--config-file", "named.yml"), {}),
                ("lib/default", ("--data-dir", "lib"), {}),
                # With a file, etcd ignores its flags and variables.
                ("m1.etcd", ("--config-file", "named.yml"), {"ETCD_DATA_DIR": "unused"}),
                ("old", ("--config-file", "old.yml", "--data-dir", "unused"), {})):
            with self.subTest(options=options, variables=variables):
                done = self.run_command([*self.start, *options], variables)
                self.assert_fails(done, 1, f"{found} is an etcd data directory")
                self.assert_fails(done, 1, MIGRATION_PAGE)
                self.assertEqual(sorted(self.folder.rglob("*")), files)

    def test_it_starts_in_a_directory_that_the_operator_has_chosen(self) -> None:
        for options, variables in ((("--data-dir", "default.raft"), {}), (("--name", "m2"), {}),
                                   (("--config-file", "new.yml"), {}),
                                   ((), {"RAFTD_DATA_DIR": "x", "ETCD_DATA_DIR": "old"})):
            self.member.command, self.member.variables = [*self.start, *options], variables
            self.member.start()
            self.member.wait_until_it_says("serving client traffic")
            self.member.stop()


@unittest.skipUnless(find_etcd() and shutil.which("etcdctl"), "etcd is not installed")
class FilesOfEtcd(Commands):
    def test_they_are_rejected_with_a_pointer_to_the_manual(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        etcd = GrpcCluster(self.addCleanup, find_etcd(), size=1, kind=Etcd).start()
        etcd.processes.etcdctl("snapshot", "save", str(self.folder / "etcd.db"))
        etcd.processes.stop()
        directory = Path(etcd.processes.folder, "a.etcd")
        files = sorted(directory.rglob("*"))
        backup = Path(__file__).resolve().parents[2] / "stored_data/8a6770fb/format-1/three.backup"
        start = Cluster(RAFTD, str(self.folder), size=1).members[0].command

        replaced = subprocess.run(start, cwd=etcd.processes.folder, capture_output=True,
                                  encoding="utf-8", timeout=PATIENCE, check=False)
        self.assert_fails(replaced, 1, "a.etcd is an etcd data directory")
        for path in (directory, directory / "member"):
            for command in ([*start, "--data-dir", path],
                            [*start, "--data-dir", path, "--force-new-cluster"],
                            [RAFTD, "snapshot", "restore", backup, "--data-dir", path,
                             "--bump-revision", "0"],
                            [RAFTD, "wal", "verify", path]):
                done = self.run_command(command)
                self.assert_fails(done, 1, "is an etcd data directory")
                self.assert_fails(done, 1, MIGRATION_PAGE)
        self.assertEqual(sorted(directory.rglob("*")), files)
        for file in ("etcd.db", directory / "member/snap/db"):
            for verb in ("status", "restore"):
                self.assert_fails(self.snapshot(verb, file), 1, MIGRATION_PAGE)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
