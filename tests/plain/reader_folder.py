"""A test case with a reader's folder, on which it runs ./learn."""

import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


class ReaderTest(unittest.TestCase):
    def setUp(self) -> None:
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.home = Path(scratch.name).resolve()
        self.folder = self.home / "Ada's raft"

    def learn(self, *arguments: str | Path, status: int = 0, typed: str = "",
              cwd: Path | None = None) -> str:
        """Returns the standard output and error of a command that must exit with `status`."""
        done = subprocess.run([ROOT / "learn", *arguments], cwd=cwd or self.home, input=typed,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8",
                              check=False)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def copy(self, chapter: int) -> None:
        self.folder = self.home / f"Ada's raft {chapter}"
        self.learn("copy", str(chapter), self.folder)

    def edit(self, old: str, new: str, file: str = "raft.h") -> str:
        """Replaces the only occurrence of `old`, and returns its place as FILE:LINE."""
        path = self.folder / file
        before, after = path.read_text(encoding="utf-8").split(old)
        path.write_text(before + new + after, encoding="utf-8")
        line = before.count("\n") + 1
        return f"{file}:{line}"
