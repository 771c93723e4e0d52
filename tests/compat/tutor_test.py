"""The tutor accepts readers' my/ directories from releases 7a99c81, 94f2edb6 and aea6053c.

The C++ solutions in them are built and run by the compat.exercise-* tests.
"""

import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from raft_program import HERE, ROOT, ProgramTest

MY = HERE / "7a99c81/my"


class TutorTest(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(ROOT / "exercises", self.folder / "exercises")
        for name in ("code", "diagrams"):
            (self.folder / name).symlink_to(ROOT / name)

    def tutor(self, *arguments: str) -> str:
        done = subprocess.run([sys.executable, "-B", self.folder / "exercises/tutor/main.py",
                               *arguments], encoding="utf-8", capture_output=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ""), done.stdout)
        return done.stdout

    def check_progress(self) -> str:
        """Returns the list of exercises."""
        solved = (self.folder / "my/progress.txt").read_text(encoding="utf-8").count(" solved ")
        listed = self.tutor("list")
        self.assertNotIn("not understood", " ".join(listed.split()))
        self.assertRegex(listed, rf"\b{solved} of \d+")
        return listed

    def check_saved_programs(self, folders: list[Path]) -> None:
        for folder in folders:
            with self.subTest(folder.name):
                saved = {file: file.read_bytes() for file in folder.iterdir()}
                self.assertIn(f"{folder.name}/", self.tutor("start", number(folder)))
                self.assertEqual({file: file.read_bytes() for file in saved}, saved)


class Release7a99c81(TutorTest):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(MY, self.folder / "my", ignore=shutil.ignore_patterns("*.h", "own-raft"))

    def test_every_line_of_the_progress_file_is_understood(self) -> None:
        self.assertRegex(self.check_progress(), r"\b12 of \d+ points")

    def test_answers_and_scenarios_still_solve_their_exercises(self) -> None:
        count = len([file for file in MY.glob("[0-9]*/*/*") if file.suffix != ".h"])
        self.assertIn(f"{count} of {count} ", self.tutor("check"))


class Release94f2edb6(TutorTest):
    def setUp(self) -> None:
        super().setUp()
        subprocess.run(["tar", "-xJf", HERE / "94f2edb6/my.tar.xz"], cwd=self.folder, check=True)
        self.exercises = sorted(self.folder.glob("my/[0-9]*/*"))
        self.programs = [folder for folder in self.exercises if (folder / "raft.h").exists()]
        self.assertEqual(len(self.programs), 6)

    def test_every_line_of_the_progress_file_is_understood(self) -> None:
        self.check_progress()

    def test_answers_and_scenarios_still_solve_their_exercises(self) -> None:
        for folder in self.programs:
            shutil.rmtree(folder)
        count = len(self.exercises) - len(self.programs)
        self.assertIn(f"{count} of {count} ", self.tutor("check"))

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(self.programs)

    def test_the_starter_compiles_after_a_reset(self) -> None:
        """It may need more than the reader's old copies of the other files have."""
        # The other three exercises change raft.h, which includes no other file.
        for exercise, starter in (("6.4", "store.h"), ("7.8", "storage.h"), ("14.3", "checker.h")):
            with self.subTest(exercise):
                self.tutor("reset", exercise)
                folder = next(each for each in self.programs if number(each) == exercise)
                done = subprocess.run(["g++", "-std=c++20", "-fsyntax-only", starter], cwd=folder,
                                      encoding="utf-8", capture_output=True, check=False)
                self.assertEqual(done.returncode, 0, done.stderr)


class ReleaseAea6053c(TutorTest):
    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        subprocess.run(["tar", "-xJf", HERE / "aea6053c/my.tar.xz"], cwd=self.folder, check=True)
        programs = sorted(self.folder.glob("my/[0-9]*/*"))
        self.assertEqual(len(programs), 17)
        self.check_saved_programs(programs)


def number(exercise: Path) -> str:
    return f"{int(exercise.parent.name[:2])}.{int(exercise.name[:2])}"


if __name__ == "__main__":
    unittest.main()
