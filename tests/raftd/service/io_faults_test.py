#!/usr/bin/python3
"""An I/O error or a kill at any system call on the data directory loses no write.

    io_faults_test.py RAFTD [TEST]
"""

import contextlib
import http.client
import os
import shutil
import signal
import subprocess
import sys
import time
import unittest
from collections.abc import Callable, Iterator
from itertools import pairwise
from pathlib import Path

from cluster import PATIENCE, Cluster, Member, b64, begun_for, free_ports, insist
from failing_calls import ERROR, Environment, FailingCalls, Injection, Outcome, file_states

RAFTD = os.path.abspath(sys.argv[1])
QUICK = ("--heartbeat-interval", "10", "--election-timeout", "50")
KEYS = 20
NO_RESPONSE = (RuntimeError, OSError, http.client.HTTPException)


def put(member: Member, key: str) -> None:
    member.call("/v3/kv/put", key=b64(key), value=b64("value"))


def count_keys(member: Member, serializable: bool = False) -> int:
    found = member.call("/v3/kv/range", key="AA==", range_end="AA==", count_only=True,
                        serializable=serializable)
    return int(found.get("count", 0))


def latest_log(member: Member) -> str:
    return member.log()[member.before:]


def runs_until(member: Member, condition: Callable[[], bool]) -> bool:
    """Returns false if the process ends first."""
    deadline = time.monotonic() + PATIENCE
    while member.process.poll() is None:
        if condition():
            return True
        if time.monotonic() > deadline:
            raise TimeoutError(latest_log(member))
        time.sleep(0.003)
    return False


def new_member(cluster: Cluster, folder: Path, *options: str) -> Member:
    """Its options join the cluster, which has yet to add it."""
    member = Member(folder, "b", *free_ports(3))
    cluster.members.append(member)
    cluster.tell(member, "--initial-cluster-state", "existing", *options)
    cluster.members.remove(member)
    return member


def add_learner(leader: Member, learner: Member) -> None:
    insist(lambda: leader.call("/v3/cluster/member/add", isLearner=True,
                               peerURLs=[learner.peer_url]))


class Members(unittest.TestCase):
    def setUp(self) -> None:
        self.calls = FailingCalls(self)
        self.home = self.calls.home
        self.directory = self.calls.folder / "a.raft"
        self.cluster = Cluster(RAFTD, self.home, *QUICK, "--snapshot-count", "15", size=1)
        (self.member,) = self.cluster.members
        self.member.command += ["--data-dir", str(self.directory)]

    @contextlib.contextmanager
    def running(self, environment: Environment | None = None, *options: str) -> Iterator[bool]:
        """Starts the member, and stops it cleanly. Yields whether it serves."""
        member, command = self.member, self.member.command
        member.command = [*command, *options]
        member.variables = environment or self.calls.environment()
        member.start()
        member.command = command
        try:
            yield runs_until(member, lambda: all(
                words in latest_log(member) for words in ("elected leader", "serving HTTP")))
        finally:
            self.assertIn(member.stop(), (0, 1, -signal.SIGKILL), latest_log(member))

    def fill(self) -> None:
        with self.running():
            for number in range(KEYS):
                put(self.member, f"key/{number}")
            runs_until(self.member, lambda: any(self.directory.glob("log/0*.snapshot")))

    def keys_after_a_start(self) -> int:
        with self.running() as serves:
            self.assertTrue(serves, latest_log(self.member))
            return count_keys(self.member)

    def refusal(self) -> str:
        with self.running() as serves:
            self.assertFalse(serves)
        return latest_log(self.member)

    def raftd(self, *words: str | Path, environment: Environment | None = None) -> Outcome:
        done = subprocess.run([RAFTD, *words], env=os.environ | (environment or {}), check=False,
                              capture_output=True, encoding="utf-8", timeout=PATIENCE)
        return Outcome(done.stderr, done.returncode == 0)

    def start_and_put(self, keys: int, environment: Environment, *options: str) -> Outcome:
        acknowledged = False
        with self.running(environment, *options) as serves, contextlib.suppress(*NO_RESPONSE):
            if serves:
                self.assertEqual(count_keys(self.member), keys)
                put(self.member, "new")
                acknowledged = True
        return Outcome(latest_log(self.member), acknowledged)

    def assert_keeps(self, keys: int, outcome: Outcome) -> None:
        allowed = [keys + 1] if outcome.acknowledged else [keys, keys + 1]
        self.assertIn(self.keys_after_a_start(), allowed)


class Start(Members):
    def test_first_start(self) -> None:
        self.calls.at_each_call(lambda environment: self.start_and_put(0, environment),
                                lambda _, outcome: self.assert_keeps(0, outcome))

    def test_restart(self) -> None:
        self.fill()
        self.calls.at_each_call(lambda environment: self.start_and_put(KEYS, environment),
                                lambda _, outcome: self.assert_keeps(KEYS, outcome))


class ForceNewCluster(Members):
    def meet_a_peer(self) -> None:
        alone = (self.directory / "incarnations").read_bytes()
        peer = new_member(self.cluster, self.home)
        with self.running():
            add_learner(self.member, peer)
            peer.start()
            self.addCleanup(peer.stop, signal.SIGKILL)
            runs_until(self.member, lambda: (self.directory / "incarnations").read_bytes() != alone)
            peer.stop()

    def test_at_each_call(self) -> None:
        identity, incarnations = self.directory / "identity", self.directory / "incarnations"
        self.fill()
        size_without_peers = incarnations.stat().st_size
        self.meet_a_peer()
        old_identity = identity.read_bytes()

        def check(_: Injection, outcome: Outcome) -> None:
            self.assert_keeps(KEYS, outcome)
            self.assertEqual(incarnations.stat().st_size > size_without_peers,
                             identity.read_bytes() == old_identity,
                             "only the old cluster has peers")
            with self.running(None, "--force-new-cluster") as serves:
                self.assertTrue(serves, latest_log(self.member))
                self.assertGreaterEqual(count_keys(self.member), KEYS + outcome.acknowledged)

        self.calls.at_each_call(
            lambda environment: self.start_and_put(KEYS, environment, "--force-new-cluster"), check)

    def test_it_never_overwrites_the_log_of_an_earlier_new_cluster(self) -> None:
        self.fill()
        older = {file: file.read_bytes() for file in self.directory.glob("i*")}
        self.assertTrue(self.start_and_put(KEYS, {}, "--force-new-cluster").acknowledged)
        for file, data in older.items():
            file.write_bytes(data)
        before = file_states(self.directory)
        outcome = self.start_and_put(KEYS, {}, "--force-new-cluster")
        self.assertRegex(outcome.errors, "log-2 already contains")
        self.assertEqual(file_states(self.directory), before)

    def test_it_does_not_create_a_missing_directory(self) -> None:
        outcome = self.start_and_put(0, {}, "--force-new-cluster")
        self.assertIn("contains no member data", outcome.errors)
        self.assertFalse(self.directory.exists())


class Restore(Members):
    def setUp(self) -> None:
        super().setUp()
        self.fill()
        self.backup = self.calls.folder / "backup"
        with self.running():
            self.raftd("snapshot", "save", self.backup, "--endpoint", self.member.client_url)
        self.old = self.directory.rename(self.home / "old")

    def restore(self, environment: Environment | None = None) -> Outcome:
        return self.raftd("snapshot", "restore", self.backup, "--name", "a", "--data-dir",
                          self.directory, "--initial-cluster", f"a={self.member.peer_url}",
                          "--bump-revision", "1000", "--mark-compacted",
                          environment=environment or self.calls.environment())

    def test_at_each_call(self) -> None:
        def check(injection: Injection, outcome: Outcome) -> None:
            if not (self.directory / "identity").exists():
                self.assertFalse(outcome.acknowledged)
                # Before its first call, the restore has left nothing that a start could notice.
                if injection.number > 1 or injection.fault == ERROR:
                    self.assertIn("Repeat the restore", self.refusal())
                self.assertEqual(self.restore(), Outcome("", True))
                self.assertFalse(list(self.calls.folder.rglob("*restoring")))
            self.assertEqual(self.keys_after_a_start(), KEYS)

        self.calls.at_each_call(self.restore, check)

    def test_no_member_starts_after_a_backup_was_rejected(self) -> None:
        os.truncate(self.backup, 100)
        self.assertIn("truncated", self.restore().errors)
        self.assertIn("Repeat the restore", self.refusal())
        (self.directory / "restoring").unlink()
        self.assertEqual(self.keys_after_a_start(), 0)

    def test_it_leaves_no_marker_beside_a_member(self) -> None:
        self.old.rename(self.directory)
        self.assertIn("already contains a member's data", self.restore().errors)
        self.assertEqual(sorted(os.listdir(self.calls.folder)), ["a.raft", "backup"])

    def test_neither_it_nor_a_first_start_overwrites_the_remains_of_a_log(self) -> None:
        (self.old / "log/raftd.log").write_text("the operator's own", encoding="utf-8")
        for kept in ("*.wal", "0*.snapshot", "manifest", "raftd.log"):
            with self.subTest(kept):
                shutil.rmtree(self.directory, ignore_errors=True)
                (self.directory / "log").mkdir(parents=True)
                for file in self.old.glob(f"log/{kept}"):
                    os.link(file, self.directory / "log" / file.name)
                before = file_states(self.directory / "log")
                self.assertIn("identity: this file is missing", self.refusal())
                self.assertIn("already contains", self.restore().errors)
                self.assertEqual(file_states(self.directory / "log"), before)

    def test_a_logs_own_directory_is_no_data_directory(self) -> None:
        (self.old / "log").rename(self.directory)
        before = file_states(self.directory)
        self.assertIn("holds the files of a log", self.refusal())
        self.assertIn("holds the files of a log", self.restore().errors)
        self.assertEqual(file_states(self.directory), before)


class WithLearner(Members):
    """The new member is a learner, so the cluster keeps its quorum without it."""

    def setUp(self) -> None:
        super().setUp()
        cluster = begun_for(self, RAFTD, *QUICK, size=1)
        (self.leader,) = cluster.members
        for number in range(KEYS):
            put(self.leader, f"key/{number}")
        self.member = new_member(cluster, self.home, "--data-dir", str(self.directory))

    def learners(self) -> list[dict[str, str]]:
        members = self.leader.call("/v3/cluster/member/list")["members"]
        return [member for member in members if member.get("isLearner")]

    def add_again(self) -> None:
        for learner in self.learners():
            self.leader.call("/v3/cluster/member/remove", ID=learner["ID"])
        add_learner(self.leader, self.member)

    def has_every_key(self) -> bool:
        with contextlib.suppress(*NO_RESPONSE):
            return count_keys(self.member, serializable=True) == KEYS
        return False

    def catch_up(self, environment: Environment | None = None) -> Outcome:
        with self.running(environment) as serves:
            complete = serves and runs_until(self.member, self.has_every_key)
        return Outcome(latest_log(self.member), complete, str(self.learners()[0].get("name")))


class Join(WithLearner):
    def test_at_each_call(self) -> None:
        def join(environment: Environment) -> Outcome:
            self.add_again()
            return self.catch_up(environment)

        def check(*_: object) -> None:
            had_identity = (self.directory / "identity").exists()
            outcome = self.catch_up()
            if not outcome.acknowledged and not had_identity:
                # The cluster has recorded a start, and cannot know that it wrote nothing.
                self.assertRegex(outcome.errors, "Remove it from the cluster")
                outcome = join(self.calls.environment())
            self.assertTrue(outcome.acknowledged, outcome.errors)

        self.calls.at_each_call(join, check)


class RestartWithPeer(WithLearner):
    """No fault while the member records its start makes its peer take it for an old copy."""

    def calls_on_starts(self) -> list[int]:
        """Also the call after each, such as the sync of the directory."""
        self.leader.stop()  # its new start is recorded too, as in each later run
        self.leader.start()
        self.leader.wait_until_it_says("serving HTTP")
        self.assertTrue(self.catch_up().acknowledged)
        record = self.calls.record.read_text(encoding="utf-8")
        self.assertRegex(record, "rename.*starts")
        return [number for number, calls in enumerate(pairwise(["", *record.splitlines()]), 1)
                if "starts" in "".join(calls)]

    def test_at_each_call_on_the_record_of_starts(self) -> None:
        leader, saved = self.leader, self.home / "leader"
        self.add_again()
        self.assertTrue(self.catch_up().acknowledged)
        numbers = self.calls_on_starts()
        leader.stop()
        leader.directory().rename(saved)

        def restart(environment: Environment) -> Outcome:
            # The member's directory has gone back, so the leader's must too.
            leader.stop(signal.SIGKILL)
            shutil.rmtree(leader.directory(), ignore_errors=True)
            subprocess.run(["cp", "-a", saved, leader.directory()], check=True)
            leader.start()
            leader.wait_until_it_says("serving HTTP")
            return self.catch_up(environment)

        def check(*_: object) -> None:
            outcome = self.catch_up()
            self.assertTrue(outcome.acknowledged, outcome.errors)

        self.calls.at_each_call(restart, check, numbers=numbers)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
