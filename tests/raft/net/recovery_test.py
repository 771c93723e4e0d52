"""Recovers from a lost majority on real processes, which are killed with SIGKILL.

    recovery_test.py KEY_LIST
"""

import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from key_list import DEADLINE, ReplicaTest, contents, eventually

FOUNDERS = (1, 2, 3)


class LostMajority(ReplicaTest):
    program = Path(sys.argv[1]).resolve()

    def put(self, replica, keys):
        for key in keys:
            replica.repeat(f"put {key}")

    def test_the_new_cluster_has_the_survivors_log_and_ignores_former_peers(self):
        old = {number: self.start("old", number, FOUNDERS) for number in FOUNDERS}
        self.put(old[1], range(250))
        keys = old[1].repeat("keys")
        number = eventually(lambda: int(old[1].call("leader")))
        peers = [each for each in FOUNDERS if each != number]
        for peer in peers:
            old[peer].destroy()
        self.assertEqual(old[number].call("put uncommitted"), "unknown")
        old[number].destroy()

        before = contents(self.folder / f"old-{number}")
        ends = {each: self.recover(self.folder / f"old-{each}", each) for each in FOUNDERS}
        self.assertEqual(max(ends, key=ends.get), number)
        for peer in peers:
            shutil.rmtree(self.folder / f"new-{peer}")
        survivor = self.start("new", number)
        self.assertEqual(survivor.repeat("keys"), f"{keys} uncommitted")

        # The former peers form a majority again, and keep dialing the survivor's address.
        former = [self.start("old", peer, FOUNDERS) for peer in peers]
        self.put(former[0], ["old"])
        added = [self.add(survivor, "new", each) for each in (4, 5)]
        self.assertEqual(survivor.repeat("members"), f"{number} 4 5")
        survivor.destroy()
        self.put(added[0], ["new"])
        for replica in [*added, self.start("new", number)]:
            self.assertRegex(replica.repeat("keys"), f"^{keys} uncommitted( new)+$")
        for replica in former:
            self.assertRegex(replica.repeat("keys"), f"^{keys}( old)+$")
        self.assertTrue(contents(self.folder / f"old-{number}") == before)

    def test_a_killed_recovery_cannot_start_and_can_be_repeated(self):
        old = self.start("old", 1)
        self.put(old, (str(key).rjust(40_000, "x") for key in range(170)))
        keys = old.repeat("keys")
        old.destroy()
        source, target = self.folder / "old-1", self.folder / "new-1"
        before = contents(source)
        for file in ("recovering", "log/unfinished.snapshot", "log/manifest", "log/*.wal"):
            with self.subTest(file):
                eventually(lambda file=file: self.kill_recovery(source, target, file))
                start = subprocess.run(self.command("start", "new", 1), input="", check=False,
                                       capture_output=True, encoding="utf-8", timeout=DEADLINE)
                self.assertIn("did not finish", start.stderr)
                self.recover(source, 1)
                survivor = self.start("new", 1)
                self.assertTrue(survivor.repeat("keys") == keys)
                survivor.destroy()
        self.assertTrue(contents(source) == before)

    def kill_recovery(self, source, target, file):
        """Kills it once the file exists. Returns whether that was before it had finished."""
        shutil.rmtree(target, ignore_errors=True)
        with subprocess.Popen([*self.command("recover", "new", 1), source]) as process:
            while process.poll() is None and not any(target.glob(file)):
                pass
            process.kill()
        self.assertLessEqual(process.returncode, 0)
        return not (target / "replica").exists()


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
