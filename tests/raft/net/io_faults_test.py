"""An I/O error or a kill at any system call of a start or a recovery loses no command.

    io_faults_test.py KEY_LIST [TEST]
"""

import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "raftd/service"))

from cluster import free_ports  # noqa: E402
from failing_calls import (  # noqa: E402
    ERROR, KILL, LASTING_ERROR, Environment, FailingCalls, Injection, Outcome, file_states)
from key_list import DEADLINE, Replica, eventually  # noqa: E402

KEY_LIST = Path(sys.argv[1]).resolve()
KEYS = [f"k{number}" for number in range(160)]
SNAPSHOT_DUE = 150  # key-list takes its first snapshot after 100 to 150 entries, at random
os.environ["KEY_LIST_QUICK"] = "1"


class Replicas(unittest.TestCase):
    """Replica 1 is alone in its cluster, and its directory has the cluster's name."""

    def setUp(self) -> None:
        self.calls = FailingCalls(self)
        self.folder = self.calls.folder
        self.member = f"1=127.0.0.1:{free_ports(1)[0]}"

    def key_list(self, verb: str, cluster: str, *more: Path, lines: str = "",
                 environment: Environment | None = None) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [KEY_LIST, verb, self.folder / cluster, cluster, "1", self.member, *more],
            env=os.environ | (environment or self.calls.environment()),
            input=lines, capture_output=True, encoding="utf-8", timeout=DEADLINE, check=False)

    def fill(self) -> None:
        """Leaves a snapshot, and entries after it."""
        with Replica([KEY_LIST, "start", self.folder / "old", "old", "1", self.member]) as replica:
            for count, key in enumerate(KEYS, start=1):
                self.assertEqual(replica.call(f"put {key}"), str(count))
                if count == SNAPSHOT_DUE:  # another thread writes it
                    eventually(lambda: list(self.folder.glob("old/log/0*.snapshot")))

    def keys(self, cluster: str) -> list[str]:
        done = self.key_list("start", cluster, lines="keys\n")
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.split()


class Start(Replicas):
    def fail_each_call(self, keys: list[str]) -> None:
        def start_and_put(environment: Environment) -> Outcome:
            done = self.key_list("start", "old", lines="put new\n", environment=environment)
            self.assertIn(done.stdout.strip(), ("", "rejected", "unknown", str(len(keys) + 1)))
            return Outcome(done.stderr, done.stdout.strip().isdigit())

        def check(_: Injection, outcome: Outcome) -> None:
            allowed = [[*keys, "new"]] if outcome.acknowledged else [[*keys, "new"], keys]
            self.assertIn(self.keys("old"), allowed)

        self.calls.at_each_call(start_and_put, check)

    def test_first_start(self) -> None:
        self.fail_each_call([])

    def test_restart(self) -> None:
        self.fill()
        self.fail_each_call(KEYS)

    def test_a_first_start_never_writes_to_the_remains_of_a_log(self) -> None:
        self.fill()
        old = self.folder / "old"
        intact = old.rename(self.folder / "intact")
        for kept in ("log/*.wal", "log/*.snapshot", "log/manifest", "inventory"):
            with self.subTest(kept):
                shutil.rmtree(old, ignore_errors=True)
                (old / "log").mkdir(parents=True)
                for file in intact.glob(kept):
                    shutil.copy(file, old / file.relative_to(intact))
                self.assert_rejected("old", "has no file 'replica'")
        self.assert_rejected("intact/log", "holds the files of a log")

    def assert_rejected(self, directory: str, message: str) -> None:
        before = file_states(self.folder)
        self.assertIn(message, self.key_list("start", directory).stderr)
        self.assertEqual(file_states(self.folder), before)


class Recovery(Replicas):
    def setUp(self) -> None:
        super().setUp()
        self.fill()

    def recover(self, environment: Environment | None = None) -> Outcome:
        survivor = file_states(self.folder / "old")
        done = self.key_list("recover", "new", self.folder / "old", environment=environment)
        self.assertEqual(file_states(self.folder / "old"), survivor)
        return Outcome(done.stderr, done.returncode == 0)

    def check(self, injection: Injection, outcome: Outcome) -> None:
        if injection.number == 1 and injection.fault != ERROR:
            # No call has succeeded, so nothing can tell the next start about this recovery.
            if injection.fault == LASTING_ERROR:
                self.assertIn("Do not start a replica", outcome.errors)
        elif not (self.folder / "new/replica").exists():
            self.assertFalse(outcome.acknowledged)
            self.assertIn("call it again", self.key_list("start", "new").stderr)
        self.assertEqual(self.recover(), Outcome("", True))
        self.assertEqual(self.keys("new"), KEYS)
        self.assertEqual(sorted(os.listdir(self.folder)), ["new", "old"])

    def test_into_a_missing_directory(self) -> None:
        self.calls.at_each_call(self.recover, self.check, (LASTING_ERROR, ERROR, KILL))

    def test_into_an_empty_directory_without_the_outer_marker(self) -> None:
        (self.folder / "new").mkdir()

        def check(injection: Injection, outcome: Outcome) -> None:
            (self.folder / "new.recovering").unlink(missing_ok=True)
            if any((self.folder / "new").iterdir()):
                self.check(injection, outcome)

        self.calls.at_each_call(self.recover, check, (KILL,))
        calls = self.calls.record.read_text(encoding="utf-8")
        self.assertLess(calls.index("create ./new/recovering"), calls.index("flock ./old"))

    def test_over_an_unfinished_copy(self) -> None:
        self.recover()
        (self.folder / "new/replica").rename(self.folder / "new/recovering")
        self.calls.at_each_call(self.recover, self.check)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:], verbosity=2)
