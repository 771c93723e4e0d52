"""The installed package has the headers that the manual names, and all its headers compile.

The environment names the compiler (CXX) and the installation (RAFT_PREFIX).
"""

import os
import re
import subprocess
import unittest
from pathlib import Path

MANUAL = Path(__file__).resolve().parents[3] / "docs/library.md"
INCLUDE = Path(os.environ["RAFT_PREFIX"], "include")


class InstalledHeaders(unittest.TestCase):
    paths = sorted(file.relative_to(INCLUDE).as_posix() for file in INCLUDE.rglob("*.h"))

    def test_the_manual_names_only_installed_headers(self):
        named = set(re.findall(r"`(raft/[\w/]+\.h)`", MANUAL.read_text(encoding="utf-8")))
        self.assertIn("raft/net/replica.h", named)
        self.assertEqual(named - set(self.paths), set())

    def test_they_compile_with_one_include_directory(self):
        done = subprocess.run(
            [os.environ["CXX"], "-std=c++2b", "-fsyntax-only", "-I", INCLUDE, "-x", "c++", "-"],
            input="".join(f'#include "{path}"\n' for path in self.paths), encoding="utf-8",
            capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)


if __name__ == "__main__":
    unittest.main()
