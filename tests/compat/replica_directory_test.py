"""The library opens and recovers a replica's directory from each earlier release with nothing lost.

    replica_directory_test.py REPLICA KEY_LIST

REPLICA is programs/replica_5fd52e7f.cpp, and KEY_LIST is ../net/key_list.cpp.
Needs the loopback port 44960.
"""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from fixed_ports import reserved

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "net"))

from key_list import ReplicaTest, contents  # noqa: E402

REPLICA = Path(sys.argv[1]).resolve()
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


class Survivor(ReplicaTest):
    program = Path(sys.argv[2]).resolve()
    keys = " ".join(map(str, range(1, 251)))

    def test_5fd52e7f(self):
        self.check("5fd52e7f/format-2/replica.tar.xz", "replica", 1, "")

    def test_94f2edb6(self):
        self.check("94f2edb6/format-2/replica.tar.xz", "replica", 1, "")

    def test_a_founder_of_4a6eadc0(self):
        self.check("4a6eadc0/format-2/replicas.tar.xz", "old-1", 1, self.keys)

    def test_an_added_member_of_4a6eadc0(self):
        self.check("4a6eadc0/format-2/replicas.tar.xz", "old-4", 4, self.keys)

    def check(self, archive, directory, number, keys):
        """It starts alone at a new address, and a new member gets every command."""
        subprocess.run(["tar", "-xJf", HERE / archive], cwd=self.folder, check=True)
        before = contents(self.folder / directory)
        self.recover(self.folder / directory, number)
        added = self.add(self.start("new", number), "new", 5)
        self.assertEqual(added.repeat("count"), "250")
        self.assertTrue(added.repeat("keys").startswith(keys))
        self.assertEqual(added.repeat("members"), f"{number} 5")
        self.assertTrue(contents(self.folder / directory) == before)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
