#!/usr/bin/python3
"""A member with a missing or outdated file does not start, and a crash never looks like that.

    data_directory_test.py RAFTD [TEST]
"""

import itertools
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
import zlib
from collections.abc import Callable
from pathlib import Path

from cluster import PATIENCE, Cluster, Member, b64, begun_for, insist, wait_until
from faulty_machine import FaultyMachine

RAFTD = os.path.abspath(sys.argv[1])
FORMAT_1 = Path(__file__).resolve().parent / "../../stored_data/8a6770fb/format-1/one.tar.xz"
FIRST, SECOND = "0000000000000001.wal", "0000000000000002.wal"
QUICK = ("--heartbeat-interval", "10", "--election-timeout", "100")


def contents(directory: Path) -> dict[Path, tuple[int, int]]:
    """Any write changes a file's time. Reading every segment in full would take too long."""
    def first_bytes(path: Path) -> bytes:
        with path.open("rb") as file:
            return file.read(1 << 16)
    return {path: (path.stat().st_mtime_ns, zlib.crc32(first_bytes(path)) if path.is_file() else 0)
            for path in directory.rglob("*")}


def raftd(member: Member, *words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([RAFTD, *words], cwd=member.folder, capture_output=True,
                          encoding="utf-8", timeout=PATIENCE, check=False)


def verify(member: Member) -> subprocess.CompletedProcess[str]:
    return raftd(member, "wal", "verify", member.name + ".raft")


def put(member: Member, count: int, prefix: str, value: str = "v") -> None:
    for i in range(count):
        member.call("/v3/kv/put", key=b64(f"{prefix}/{i}"), value=b64(value))


def count_keys(member: Member) -> int:
    found = insist(lambda: member.call("/v3/kv/range", key="AA==", range_end="AA==",
                                       count_only=True))
    return int(found.get("count", 0))


def start(member: Member, *options: str) -> None:
    """Starts it with options that apply to this start only."""
    command, member.command = member.command, [*member.command, *options]
    member.start()
    member.command = command
    member.wait_until_it_says("serving HTTP")


class Checks(unittest.TestCase):
    def assert_rejected(self, member: Member, message: str) -> None:
        """Startup and `wal verify` print the same error, and neither changes anything."""
        before = contents(member.directory())
        verified = verify(member)
        self.assertEqual(verified.returncode, 1, verified.stdout + verified.stderr)
        self.assertIn(message, verified.stdout)
        self.assertRegex(verified.stdout, "empty (data )?directory|move the file elsewhere")
        member.start()
        try:
            self.assertEqual(member.ended(), 1)
        finally:
            member.stop(signal.SIGKILL)
        for line in verified.stdout.removeprefix("NOT SOUND: ").splitlines():
            self.assertIn(line, member.log()[member.before:])
        self.assertNotIn(r"\x0a", member.log()[member.before:])
        self.assertEqual(contents(member.directory()), before)


class OneMember(Checks):
    """Its log has two segments and a snapshot. `old` is a copy from 20 writes earlier."""

    KEYS = 85

    @classmethod
    def setUpClass(cls) -> None:
        cluster = begun_for(cls, RAFTD, *QUICK, "--snapshot-count", "15", size=1)
        (cls.member,) = cluster.members
        cls.directory = cls.member.directory()
        cls.old, cls.good = Path(cluster.folder, "old"), Path(cluster.folder, "good")
        put(cls.member, 65, "large", "x" * (1 << 20))
        cls.member.stop()
        shutil.copytree(cls.directory, cls.old)
        start(cls.member)
        put(cls.member, 20, "small")
        wait_until(lambda: max(cls.snapshots(cls.directory)) > max(cls.snapshots(cls.old)))
        cls.member.stop()
        cls.directory.rename(cls.good)

    @staticmethod
    def snapshots(directory: Path) -> list[str]:
        return [path.name for path in directory.glob("log/0*.snapshot")]

    def reset(self, copy: Callable[[str, str], object] = os.link) -> None:
        """Hard links are enough as long as files are only replaced."""
        shutil.rmtree(self.directory, ignore_errors=True)
        shutil.copytree(self.good, self.directory, copy_function=copy)

    def delete(self, pattern: str) -> None:
        paths = list(self.directory.glob(pattern))
        self.assertTrue(paths, pattern)
        for path in paths:
            shutil.rmtree(path) if path.is_dir() else path.unlink()

    def empty(self, name: str) -> None:
        self.delete(name)
        (self.directory / name).touch()

    def corrupt(self, name: str) -> None:
        data = bytearray((self.directory / name).read_bytes())
        data[-1] ^= 1
        self.delete(name)
        (self.directory / name).write_bytes(data)

    def roll_back(self, pattern: str) -> None:
        self.delete(pattern)
        for path in self.old.glob(pattern):
            copy = shutil.copytree if path.is_dir() else shutil.copy
            copy(path, self.directory / path.relative_to(self.old))

    def duplicate(self, name: str) -> None:
        os.link(self.directory / "log" / SECOND, self.directory / "log" / name)

    def test_each_damaged_directory_is_rejected(self) -> None:
        snapshot = max(self.snapshots(self.good))
        for damage, name, message in (
                (self.delete, "log/*.wal", f"{SECOND}: this segment is missing"),
                (self.delete, f"log/{SECOND}", f"{SECOND}: this segment is missing"),
                (self.delete, f"log/{FIRST}", f"{FIRST}: the entries after index"),
                (self.delete, "log/*.snapshot", f"{snapshot}: this snapshot is missing"),
                (self.delete, "log/manifest", "log/manifest: this file is missing"),
                (self.delete, "log/*", "log: the segments (*.wal) and the manifest are missing"),
                (self.delete, "log", "log: this directory is missing"),
                (self.delete, "identity", "identity: this file is missing"),
                (self.delete, "incarnations", "incarnations: this file is missing"),
                (self.delete, "inventory", "inventory: this file is missing"),
                (self.delete, "i*", "identity: this file is missing"),
                (self.empty, f"log/{SECOND}", f"{SECOND}: at byte 0: it is shorter"),
                (self.empty, f"log/{snapshot}", f"{snapshot}: it is shorter"),
                (self.empty, "log/manifest", "manifest: this file is empty"),
                (self.empty, "identity", "'identity' is corrupt"),
                (self.empty, "incarnations", "'incarnations' is corrupt"),
                (self.empty, "inventory", "'inventory' is corrupt"),
                (self.corrupt, "log/manifest", "manifest: this file is corrupt"),
                (self.corrupt, "identity", "'identity' is corrupt"),
                (self.corrupt, "incarnations", "'incarnations' is corrupt"),
                (self.corrupt, "inventory", "'inventory' is corrupt"),
                (self.roll_back, f"log/{SECOND}", f"{SECOND}: this segment is an older copy"),
                (self.roll_back, "log/*.snapshot", f"{snapshot}: this snapshot is missing"),
                (self.roll_back, "log/manifest", "log/manifest: this file, or its whole directory"),
                (self.roll_back, "log", "log/manifest: this file, or its whole directory"),
                (self.duplicate, SECOND + ".bak", ".wal.bak: unexpected file"),
                (self.duplicate, "0000000000000003.wal", "3.wal: at byte 0: its header says")):
            with self.subTest(f"{damage.__name__} {name}"):
                self.reset()
                damage(name)
                self.assert_rejected(self.member, message)

    def test_a_complete_copy_starts_with_every_key(self) -> None:
        self.reset(shutil.copy)
        self.assertRegex(verify(self.member).stdout, "^sound: member a: .*snapshot")
        start(self.member)
        self.addCleanup(self.member.stop)
        self.assertEqual(count_keys(self.member), self.KEYS)
        self.assertEqual(verify(self.member).returncode, 0, "while it runs")

    def test_force_new_cluster_and_restore_leave_a_damaged_directory_alone(self) -> None:
        backup = str(FORMAT_1.with_name("three.backup"))
        for name in ("log", f"log/{SECOND}", "identity"):
            self.reset()
            self.delete(name)
            before = contents(self.directory)
            forced = raftd(self.member, *self.member.command[1:], "--force-new-cluster")
            self.assertEqual(forced.returncode, 1)
            self.assertIn("is missing", forced.stderr)
            restored = raftd(self.member, "snapshot", "restore", backup, "--name", "a",
                             "--bump-revision", "0")
            self.assertIn("already contains a member's data", restored.stderr)
            self.assertEqual(contents(self.directory), before)


class NewBeginnings(Checks):
    def setUp(self) -> None:
        (self.member,) = begun_for(self, RAFTD, *QUICK, size=1).members
        self.directory = self.member.directory()
        put(self.member, 3, "key")

    def test_a_backup_replaces_a_damaged_cluster_of_one(self) -> None:
        raftd(self.member, "snapshot", "save", "backup", "--endpoint", self.member.client_url)
        self.member.stop(signal.SIGKILL)
        (self.directory / "log" / FIRST).unlink()
        self.assert_rejected(self.member, f"{FIRST}: this segment is missing")
        self.directory.rename(self.directory.with_name("damaged"))
        raftd(self.member, "snapshot", "restore", "backup", "--name", "a", "--bump-revision", "0")
        (snapshot,) = self.directory.glob("log/*.snapshot")
        aside = snapshot.rename(self.directory.with_name("aside"))
        self.assert_rejected(self.member, f"{snapshot.name}: this snapshot is missing")
        aside.rename(snapshot)
        start(self.member)
        self.assertEqual(count_keys(self.member), 3)

    def test_force_new_cluster_rejects_the_name_of_another_member(self) -> None:
        self.member.stop()
        before = contents(self.directory)
        forced = raftd(self.member, "--force-new-cluster", "--data-dir", str(self.directory))
        self.assertEqual(forced.returncode, 1)
        self.assertIn("belongs to member 'a', not 'default'", forced.stderr)
        self.assertEqual(contents(self.directory), before)

    def test_a_file_from_before_force_new_cluster_is_rejected(self) -> None:
        self.member.stop()
        old = {name: (self.directory / name).read_bytes() for name in ("identity", "inventory")}
        start(self.member, "--force-new-cluster")
        put(self.member, 1, "new")
        self.member.stop()
        for name, data in old.items():
            current = (self.directory / name).read_bytes()
            (self.directory / name).write_bytes(data)
            self.assert_rejected(self.member, f"{name}: this file is a copy from before")
            (self.directory / name).write_bytes(current)
        start(self.member)
        self.assertEqual(count_keys(self.member), 4)

    def test_a_stop_does_not_hide_files_that_were_deleted_while_the_member_ran(self) -> None:
        for path in self.directory.glob("log/*"):
            path.unlink()
        self.member.stop()
        self.assert_rejected(self.member, "the segments (*.wal) and the manifest are missing")


class Crashes(unittest.TestCase):
    """The member is killed at each sync in turn, from its start to its clean stop."""

    def setUp(self) -> None:
        cluster = Cluster(RAFTD, self.enterContext(tempfile.TemporaryDirectory()), *QUICK, size=1)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        (self.member,) = cluster.members
        self.machine = FaultyMachine(self.member)
        self.directory = self.member.directory()

    def run_until_killed(self, options: tuple[str, ...]) -> bool:
        member = self.member
        command, member.command = member.command, [*member.command, *options]
        member.start()
        member.command = command
        wait_until(lambda: member.process.poll() is not None or all(
            words in member.log()[member.before:] for words in ("elected leader", "serving HTTP")))
        code = member.stop()
        self.assertIn(code, (0, -signal.SIGKILL), member.log()[member.before:])
        return code != 0

    def crash_at_every_sync(self, prepare: Callable[[], object], *options: str) -> None:
        for count in itertools.count(1):
            shutil.rmtree(self.directory, ignore_errors=True)
            prepare()
            self.machine.die_at_sync(count)
            killed = self.run_until_killed(options)
            self.machine.die_at_sync(0)
            self.assertNotEqual(verify(self.member).returncode, 1, count)
            self.assertFalse(self.run_until_killed(()), count)
            if not killed:
                break
        self.assertGreater(count, 8)

    def unpack_format_1(self) -> None:
        subprocess.run(["tar", "-xJf", FORMAT_1], cwd=self.member.folder, check=True)
        self.directory.with_name("a").rename(self.directory)

    def test_during_the_first_start(self) -> None:
        self.crash_at_every_sync(lambda: None)

    def test_during_the_upgrade_from_format_1(self) -> None:
        self.crash_at_every_sync(self.unpack_format_1)

    def test_during_force_new_cluster(self) -> None:
        self.assertFalse(self.run_until_killed(()))
        good = self.directory.rename(self.directory.with_name("good"))
        self.crash_at_every_sync(lambda: shutil.copytree(good, self.directory),
                                 "--force-new-cluster")


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
class ThreeMembers(Checks):
    def test_a_member_without_its_segments_cannot_help_to_lose_writes(self) -> None:
        cluster = begun_for(self, RAFTD)
        leader = cluster.leader()
        damaged, behind = (member for member in cluster.members if member is not leader)
        behind.stop()
        put(leader, 100, "key")
        cluster.stop(signal.SIGKILL)
        for segment in damaged.directory().glob("log/*.wal"):
            segment.unlink()
        behind.start()
        self.assert_rejected(damaged, f"{FIRST}: this segment is missing")
        start(leader)
        behind.wait_until_it_says("serving HTTP")
        self.assertEqual(count_keys(behind), 100)

        # The remedy: remove the member, and add it again with an empty directory.
        insist(lambda: cluster.etcdctl("member", "remove", cluster.list()[damaged.name][0]))
        cluster.members.remove(damaged)
        shutil.rmtree(damaged.directory())
        replacement = cluster.add(damaged.name)
        start(replacement)
        self.assertEqual(count_keys(replacement), 100)
        wait_until(lambda: cluster.list()[damaged.name][5] == "false")  # no longer a learner
        leader.stop()
        insist(lambda: put(replacement, 1, "after"))

    def test_an_older_list_of_incarnations_is_rejected(self) -> None:
        cluster = begun_for(self, RAFTD, size=1)
        (member,) = cluster.members
        file = member.directory() / "incarnations"
        old = file.read_bytes()
        start(cluster.add("b"))
        self.assertEqual(count_keys(cluster.members[1]), 0)
        cluster.stop(signal.SIGKILL)
        file.write_bytes(old)
        self.assert_rejected(member, "incarnations: this file is older than 'inventory'")

    def test_a_damaged_record_of_starts_is_rejected(self) -> None:
        cluster = begun_for(self, RAFTD)
        member = cluster.members[0]
        file = member.directory() / "starts"
        cluster.catch_up()
        member.stop()
        old = file.read_bytes()
        start(member)
        insist(lambda: put(member, 1, "key"))
        member.stop()
        good = file.read_bytes()
        for data in (b"", good[:-1], good[:-1] + bytes([good[-1] ^ 1])):
            file.write_bytes(data)
            self.assert_rejected(member, "'starts' is corrupt")

        # Release 0.9 leaves this file missing or behind, so only a peer can tell.
        for damage in (file.unlink, lambda: file.write_bytes(old)):
            damage()
            member.start()
            self.assertEqual(member.ended(), 2)
            self.assertIn("is an old copy", member.log()[member.before:])
        file.write_bytes(good)
        start(member)
        self.assertEqual(count_keys(member), 1)

        member.stop()
        shutil.rmtree(member.directory())
        member.directory().mkdir()
        file.write_bytes(good)
        self.assert_rejected(member, "identity: this file is missing")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
