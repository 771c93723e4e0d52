#!/usr/bin/python3
"""No revision is issued twice after a restore or --force-new-cluster, unless the operator asks.

    revision_test.py RAFTD [TEST]
"""

import os
import shlex
import shutil
import signal
import subprocess
import sys
import unittest
from pathlib import Path

from cluster import PATIENCE, Member, insist
from grpc_client import ALL_KEYS
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
QUICK = ("--heartbeat-interval", "20", "--election-timeout", "200")


class Recovery(unittest.TestCase):
    size = 1

    def setUp(self) -> None:
        self.cluster = GrpcCluster(self.addCleanup, RAFTD, *QUICK, size=self.size).start()
        self.member = self.cluster.members[0]
        self.folder = Path(self.member.folder)
        self.first = self.put(self.member)

    def run_command(self, *command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.folder, capture_output=True, encoding="utf-8",
                              timeout=PATIENCE, check=False)

    def put(self, member: Member) -> int:
        response = insist(lambda: self.cluster.client(member).call("Put", key=b"key"))
        return int(response.header.revision)

    def assert_continues_after(self, member: Member, seen: int) -> int:
        """Checks what a client that has seen this revision gets. Returns the latest revision."""
        revision = self.put(member)
        self.assertGreater(revision, seen)
        self.assertLess(revision, 2**53, "a double must hold it exactly")
        with self.cluster.client(member).stream("Watch") as watch:
            watch.send(create_request={"key": b"key", "start_revision": seen + 1})
            self.assertTrue(watch.receive().created)
            self.assertGreater(watch.receive().compact_revision, seen)
        return max(self.put(member) for _ in range(5))

    def assert_has_history(self, member: Member) -> None:
        old = self.cluster.client(member).call("Range", key=b"key", revision=self.first)
        self.assertEqual(old.kvs[0].mod_revision, self.first)


class Restore(Recovery):
    def save(self, file: str) -> None:
        done = self.run_command(RAFTD, "snapshot", "save", file, "--endpoint",
                                self.member.client_url)
        self.assertEqual(done.returncode, 0, done.stderr)

    def advice(self, *command: str) -> str:
        """The command that a restore without a bump prints."""
        refused = self.run_command(*command)
        self.assertEqual(refused.returncode, 2, refused.stderr)
        self.assertIn("Every member needs the same number", refused.stderr)
        return refused.stderr.split("\n\n")[1]

    def restore(self, file: str, *bump: str) -> None:
        self.member.stop()
        shutil.rmtree(self.folder / "a.raft")
        command = [RAFTD, "snapshot", "restore", file, "--name", "a",
                   "--initial-cluster", "a=" + self.member.peer_url, *bump]
        done = self.run_command(*(command if bump else ("sh", "-c", self.advice(*command))))
        self.assertEqual(done.returncode, 0, done.stderr)
        self.cluster.start()

    def test_the_printed_command_is_safe_after_any_earlier_restore(self) -> None:
        self.save("old")
        seen = max(self.put(self.member) for _ in range(3))
        for file in ("old", "old", "new", "new", "old"):
            self.restore(file)
            seen = self.assert_continues_after(self.member, seen)
            if not (self.folder / "new").exists():
                self.save("new")

    def test_a_script_that_ignores_the_refusal_starts_no_empty_member(self) -> None:
        self.save("backup")
        self.member.stop()
        shutil.rmtree(self.folder / "a.raft")
        self.advice(RAFTD, "snapshot", "restore", "backup", "--name", "a")
        self.member.start()
        self.assertEqual(self.member.ended(), 1)
        self.assertIn("snapshot restore", self.member.log()[self.member.before:])

    def test_a_shell_reads_the_printed_command_as_it_was_typed(self) -> None:
        self.save("backup")
        self.member.stop()
        (self.folder / "backup").rename(self.folder / "-a b")
        directory = "it's $HOME `x` \"*\";\\ é"
        options = [RAFTD, "snapshot", "restore", "--data-dir", directory,
                   "--initial-cluster-token", ""]
        advice = self.advice(*options, "--", "-a b")
        *typed, flag, _, dashes, file = shlex.split(advice)
        self.assertEqual((typed, flag, dashes, file), (options, "--bump-revision", "--", "-a b"))
        self.assertEqual(self.run_command("sh", "-c", advice).returncode, 0)
        self.assertTrue((self.folder / directory / "identity").is_file())

    def test_a_bump_of_0_keeps_the_revision_and_the_history(self) -> None:
        saved = self.put(self.member)
        self.save("backup")
        self.put(self.member)
        self.restore("backup", "--bump-revision", "0")
        self.assertEqual(self.put(self.member), saved + 1)
        self.assert_has_history(self.member)

    def test_a_revision_ahead_of_the_clock_gets_no_guess(self) -> None:
        self.save("backup")
        self.restore("backup", "--bump-revision", str(2**60))
        self.save("ahead")
        self.member.stop()
        for command, code in (((RAFTD, "snapshot", "restore", "ahead"), 2),
                              ((*self.member.command, "--force-new-cluster"), 1)):
            done = self.run_command(*command)
            self.assertEqual(done.returncode, code)
            self.assertRegex(done.stderr, "(?s)clock is behind.*add --bump-revision N")
        self.assertFalse((self.folder / "a.raft/log-2").exists())


class ForceNewCluster(Recovery):
    size = 3

    def force(self, survivor: Member, *options: str) -> None:
        self.cluster.processes.stop(signal.SIGKILL)
        survivor.command += ["--force-new-cluster", *options]
        survivor.start()
        self.cluster.wait_until_ready()

    def test_two_recoveries_from_survivors_that_missed_writes(self) -> None:
        behind, writer, other = self.cluster.members
        kept = self.cluster.client(behind).call("Range", **ALL_KEYS).kvs
        behind.stop()
        seen = max(self.put(writer) for _ in range(3))
        self.force(behind)
        self.assertEqual(self.cluster.client(behind).call("Range", **ALL_KEYS).kvs, kept)
        seen = self.assert_continues_after(behind, seen)
        self.force(other)
        self.assert_continues_after(other, seen)

    def test_deleted_keys_stay_deleted_and_leases_keep_their_keys(self) -> None:
        client = self.cluster.client(self.member)
        lease = client.call("LeaseGrant", TTL=600).ID
        client.call("Put", key=b"leased", lease=lease)
        client.call("Put", key=b"deleted")
        client.call("Compact", revision=client.call("DeleteRange", key=b"deleted").header.revision)
        kept = client.call("Range", **ALL_KEYS)
        self.force(self.member, "--bump-revision", "1000")
        found = client.call("Range", **ALL_KEYS)
        self.assertEqual((found.kvs, found.header.revision),
                         (kept.kvs, kept.header.revision + 1000))
        client.call("LeaseRevoke", ID=lease)
        self.assertEqual([pair.key for pair in client.call("Range", **ALL_KEYS).kvs], [b"key"])

    def test_a_bump_of_0_keeps_the_revision_and_the_history(self) -> None:
        last = self.put(self.member)
        self.force(self.member, "--bump-revision", "0")
        self.assertEqual(self.put(self.member), last + 1)
        self.assert_has_history(self.member)

    def test_an_invalid_bump_changes_nothing(self) -> None:
        self.member.stop()
        force = ("--force-new-cluster", "--bump-revision")
        for options, code, message in ((("--bump-revision", "5"), 2, "requires --force-new"),
                                       ((*force, "-1"), 2, "a whole number"),
                                       ((*force, "1e9"), 2, "a whole number"),
                                       ((*force, str(2**62)), 1, "must be at most")):
            done = self.run_command(*self.member.command, *options)
            self.assertEqual(done.returncode, code)
            self.assertIn(message, done.stderr)
        self.assertFalse((self.folder / "a.raft/log-2").exists())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
