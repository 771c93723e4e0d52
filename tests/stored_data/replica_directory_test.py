"""The library opens and recovers a replica's directory from each earlier release with nothing lost.

    replica_directory_test.py REPLICA KEY_LIST

REPLICA is replica.cpp, and KEY_LIST is ../raft/net/key_list.cpp.
Needs the loopback port 44960.
"""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from fixed_ports import reserved

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "raft/net"))

from key_list import ReplicaTest, contents  # noqa: E402

REPLICA, KEY_LIST = (Path(path).resolve() for path in sys.argv[1:3])
PORT = 44960


class ReplicaDirectory(unittest.TestCase):
    def test_5fd52e7f_without_an_inventory(self):
        self.check(HERE / "5fd52e7f/format-2/replica.tar.xz")

    def test_94f2edb6_with_an_inventory(self):
        self.check(HERE / "94f2edb6/format-2/replica.tar.xz")

    def check(self, archive):
        """It has every command, and accepts more."""
        with reserved([PORT]), tempfile.TemporaryDirectory() as folder:
            subprocess.run(["tar", "-xJf", archive], cwd=folder, check=True)
            for lines, expected in (("get\nadd\n", "250\n251\n"), ("get\n", "251\n")):
                done = subprocess.run([REPLICA, "replica", "1", f"127.0.0.1:{PORT}"], cwd=folder,
                                      input=lines, capture_output=True, encoding="utf-8",
                                      check=False, timeout=120)
                self.assertEqual(done.stdout, expected, done.stderr)


def keys_up_to(count):
    return " ".join(map(str, range(1, count + 1)))


class Recovered(ReplicaTest):
    """recover_cluster() of 8da6f341 wrote these directories."""

    program = KEY_LIST

    def test_before_its_first_start(self):
        self.check("unstarted", 140)

    def test_after_more_commands(self):
        self.check("recovered", 150)

    def check(self, directory, count):
        """It has every command, and passes them to a new member."""
        self.enterContext(reserved([PORT]))
        subprocess.run(["tar", "-xJf", HERE / "8da6f341/format-2/replicas.tar.xz", directory],
                       cwd=self.folder, check=True)
        (self.folder / directory).rename(self.folder / "recovered-2")
        self.addresses[2] = f"127.0.0.1:{PORT}"
        added = self.add(self.start("recovered", 2), "recovered", 5)
        self.assertEqual(added.repeat("keys"), keys_up_to(count))
        self.assertEqual(added.repeat("members"), "2 5")


class Survivor(ReplicaTest):
    program = KEY_LIST
    keys = keys_up_to(250)

    def test_5fd52e7f(self):
        self.check("5fd52e7f/format-2/replica.tar.xz", "replica", 1, "")

    def test_94f2edb6(self):
        self.check("94f2edb6/format-2/replica.tar.xz", "replica", 1, "")

    def test_a_founder_of_4a6eadc0(self):
        self.check("4a6eadc0/format-2/replicas.tar.xz", "old-1", 1, self.keys)

    def test_an_added_member_of_4a6eadc0(self):
        self.check("4a6eadc0/format-2/replicas.tar.xz", "old-4", 4, self.keys)

    def test_a_founder_of_8da6f341(self):
        self.check("8da6f341/format-2/replicas.tar.xz", "old-2", 2, keys_up_to(140), count=140)

    def check(self, archive, directory, number, keys, count=250):
        """It starts alone at a new address, and a new member gets every command."""
        subprocess.run(["tar", "-xJf", HERE / archive], cwd=self.folder, check=True)
        before = contents(self.folder / directory)
        self.recover(self.folder / directory, number)
        added = self.add(self.start("new", number), "new", 5)
        self.assertEqual(added.repeat("count"), str(count))
        self.assertTrue(added.repeat("keys").startswith(keys))
        self.assertEqual(added.repeat("members"), f"{number} 5")
        self.assertTrue(contents(self.folder / directory) == before)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
