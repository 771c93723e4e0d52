"""The library opens a replica's directory from release 5fd52e7f with nothing lost.

    replica_directory_test.py REPLICA

REPLICA is programs/replica_5fd52e7f.cpp. Needs the loopback port 44960.
"""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from fixed_ports import reserved

ARCHIVE = Path(__file__).resolve().parent / "5fd52e7f/format-2/replica.tar.xz"
REPLICA = Path(sys.argv[1]).resolve()
PORT = 44960


class ReplicaDirectory(unittest.TestCase):
    def test_it_has_every_command_and_accepts_more(self):
        with reserved([PORT]), tempfile.TemporaryDirectory() as folder:
            subprocess.run(["tar", "-xJf", ARCHIVE], cwd=folder, check=True)
            for lines, expected in (("get\nadd\n", "250\n251\n"), ("get\n", "251\n")):
                done = subprocess.run([REPLICA, "replica", "1", f"127.0.0.1:{PORT}"], cwd=folder,
                                      input=lines, capture_output=True, encoding="utf-8",
                                      check=False, timeout=120)
                self.assertEqual(done.stdout, expected, done.stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
