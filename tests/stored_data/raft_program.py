"""Runs the raft program that RAFT_PROGRAM names, in a temporary directory."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
RAFT = Path(os.environ.get("RAFT_PROGRAM", ROOT / "build/bin/raft")).resolve()


class ProgramTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def raft(self, *arguments: str | Path, stdin: str = "", status: int = 0) -> str:
        """Checks the exit status and returns the standard output."""
        done = subprocess.run([RAFT, *arguments], input=stdin, cwd=self.folder, encoding="utf-8",
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, status, f"{arguments}\n{done.stdout}{done.stderr}")
        return done.stdout
