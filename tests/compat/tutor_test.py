"""The tutor accepts a reader's my/ directory from release 7a99c81.

The C++ solutions in it are built and run by the compat.exercise-* tests.
"""

import shutil
import subprocess
import sys
import unittest

from raft_program import HERE, ROOT, ProgramTest

MY = HERE / "7a99c81/my"


class Tutor(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(ROOT / "exercises", self.folder / "exercises")
        shutil.copytree(MY, self.folder / "my", ignore=shutil.ignore_patterns("*.h", "own-raft"))
        (self.folder / "diagrams").symlink_to(ROOT / "diagrams")

    def tutor(self, command: str) -> str:
        done = subprocess.run([sys.executable, "-B", self.folder / "exercises/tutor/main.py",
                               command], encoding="utf-8", capture_output=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ""), done.stdout)
        return done.stdout

    def test_every_line_of_the_progress_file_is_understood(self) -> None:
        listed = self.tutor("list")
        self.assertNotIn("not understood", " ".join(listed.split()))
        solved = (MY / "progress.txt").read_text(encoding="utf-8").count(" solved ")
        self.assertRegex(listed, rf"\b{solved} of \d+")
        self.assertRegex(listed, r"\b12 of \d+ points")

    def test_answers_and_scenarios_still_solve_their_exercises(self) -> None:
        count = len([file for file in MY.glob("[0-9]*/*/*") if file.suffix != ".h"])
        self.assertIn(f"{count} of {count} ", self.tutor("check"))


if __name__ == "__main__":
    unittest.main()
