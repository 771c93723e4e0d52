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
OTHER_WINGS = INCLUDE / "raft-book"


def headers(root, wings):
    return sorted(file.relative_to(root).as_posix() for file in root.glob(f"{wings}/**/*.h"))


class InstalledHeaders(unittest.TestCase):
    def test_the_manual_names_only_installed_headers(self):
        named = set(re.findall(r"`(raft/[\w/]+\.h)`", MANUAL.read_text(encoding="utf-8")))
        self.assertIn("raft/net/replica.h", named)
        self.assertEqual(named - set(headers(INCLUDE, "raft")), set())

    def check_compiles(self, paths, *folders):
        self.assertTrue(paths)
        done = subprocess.run(
            [os.environ["CXX"], "-std=c++23", "-fsyntax-only", *(f"-I{path}" for path in folders),
             "-x", "c++", "-"],
            input="".join(f'#include "{path}"\n' for path in paths), encoding="utf-8",
            capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_the_library_compiles_with_one_include_directory(self):
        self.check_compiles(headers(INCLUDE, "raft"), INCLUDE)

    def test_the_other_wings_compile_with_a_second_one(self):
        self.assertCountEqual(os.listdir(OTHER_WINGS), ["analysis", "raftd", "sim", "web"])
        self.check_compiles(headers(OTHER_WINGS, "*"), INCLUDE, OTHER_WINGS)


if __name__ == "__main__":
    unittest.main()
