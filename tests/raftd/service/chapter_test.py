#!/usr/bin/python3
"""Chapter 11's etcdctl examples print what the chapter shows.

    chapter_test.py RAFTD
"""

import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from cluster import PATIENCE, begun_for, environment

RAFTD = str(Path(sys.argv[1]).resolve())
CHAPTER = Path(__file__).resolve().parents[3] / "chapters/11-store/chapter.md"
SECTION = CHAPTER.read_text(encoding="utf-8").partition("## The same operations on raftd")[2]


class Chapter(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = begun_for(cls, RAFTD)
        cls.port = cls.cluster.members[0].client_url.rsplit(":", 1)[1]

    def output(self, command, watched_lines):
        env = environment() | {"ETCDCTL_ENDPOINTS": f"127.0.0.1:{self.port}"}
        if not command.startswith("etcdctl watch"):
            return subprocess.check_output(command, shell=True, env=env, encoding="utf-8",
                                           timeout=PATIENCE)
        with subprocess.Popen(command.split(), env=env, encoding="utf-8",
                              stdout=subprocess.PIPE) as watch:
            lines = [watch.stdout.readline() for _ in range(watched_lines)]
            watch.kill()
        return "".join(lines)

    def test_the_examples_in_order(self):
        commands = re.findall(r"^\$ (.+)\n((?:(?!\$ |```).*\n)*)", SECTION, re.MULTILINE)
        self.assertGreaterEqual(len(commands), 5)
        for command, shown in commands:
            pattern = ".*".join(re.escape(part) for part in shown.strip().split("..."))
            self.assertRegex(self.output(command, shown.count("\n")).strip(), f"^{pattern}$")


if __name__ == "__main__":
    if not shutil.which("etcdctl"):
        print("skipped: this test needs etcdctl")
        sys.exit(77)
    unittest.main(argv=sys.argv[:1])
