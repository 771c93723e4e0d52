"""The tutor accepts readers' my/ directories from earlier releases.

The C++ solutions in them are built and run by the tests that CMakeLists.txt registers.
"""

import json
import re
import shutil
import subprocess
import sys
import tomllib
import unittest
from collections import Counter
from pathlib import Path

from raft_program import HERE, ROOT, ProgramTest

sys.path.insert(0, str(ROOT / "exercises/tutor"))

from retired import RETIRED  # noqa: E402

RETIRED_NAMES = {one.name for one in RETIRED}
COMPILER = ["ccache", "g++"] if shutil.which("ccache") else ["g++"]


def count_solved(listed: str) -> int:
    """Adds up the parts' lines in the tutor's list."""
    parts = re.findall(r"(\d+) of \d+ exercises solved(?:, and (\d+) optional)?", listed)
    return sum(int(main) + int(optional or 0) for main, optional in parts)


class TutorTest(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(ROOT / "exercises", self.folder / "exercises")
        for name in ("code", "diagrams"):
            (self.folder / name).symlink_to(ROOT / name)

    def unpack(self, *releases: str) -> list[Path]:
        """Returns the exercises' folders, apart from the retired ones."""
        for release in releases:
            subprocess.run(["tar", "-xJf", HERE / release / "my.tar.xz"], cwd=self.folder,
                           check=True)
        return [folder for folder in sorted(self.folder.glob("my/[0-9]*/*"))
                if f"{folder.parent.name}/{folder.name}" not in RETIRED_NAMES]

    def tutor(self, *arguments: str, status: int = 0) -> str:
        done = subprocess.run([sys.executable, "-B", self.folder / "exercises/tutor/main.py",
                               *arguments], encoding="utf-8", capture_output=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (status, ""), done.stdout)
        return done.stdout

    def progress(self) -> dict[str, str]:
        lines = (self.folder / "my/progress.txt").read_text(encoding="utf-8").splitlines()
        return dict(line.split(maxsplit=1) for line in lines if not line.startswith("#"))

    def check_progress(self) -> str:
        """Returns the list of exercises."""
        solved = sum("solved" in facts for name, facts in self.progress().items()
                     if name not in RETIRED_NAMES and not name.startswith("own-raft"))
        listed = self.tutor("list")
        self.assertNotIn("not understood", " ".join(listed.split()))
        self.assertEqual(count_solved(listed), solved)
        return listed

    def points(self, exercises: list[Path]) -> list[int]:
        """The grader's points for each of these exercises."""
        room, report = self.folder / "class", self.folder / "grades.json"
        shutil.copytree(self.folder / "my", room / "ada")
        done = subprocess.run([sys.executable, "-B", ROOT / "exercises/grader/grade.py", room,
                               "-o", report, "--exercises", ",".join(map(number, exercises))],
                              encoding="utf-8", capture_output=True, check=False)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        results = json.loads(report.read_bytes())["students"][0]["results"]
        return [one["points"] for one in results if one["item"].startswith("exercise")]

    def check_answers(self, exercises: list[Path]) -> None:
        """The tutor accepts every solution that needs no compiler."""
        answers = without_cpp(exercises)
        for folder in {*exercises, *self.folder.glob("my/own-raft")} - {*answers}:
            shutil.rmtree(folder)
        self.assertIn(f"{len(answers)} of {len(answers)} ", self.tutor("check"))

    def check_reset(self, exercises: list[Path]) -> None:
        """Today's starter may need more than the reader's old copies of the other files have."""
        by_header = {}
        for folder in plain_programs(exercises):
            path = ROOT / "exercises" / folder.parent.name / folder.name / "exercise.toml"
            exercise = tomllib.loads(path.read_text(encoding="utf-8"))
            if exercise["file"] != "raft.h":  # which includes no other file
                by_header[exercise["extends"], exercise["file"]] = folder
        self.assertTrue(by_header)
        for folder in by_header.values():
            with self.subTest(folder.name):
                self.tutor("reset", number(folder))
                source = "server.cpp" if (folder / "server.cpp").exists() else "main.cpp"
                done = subprocess.run([*COMPILER, "-std=c++23", "-fsyntax-only", source],
                                      cwd=folder, encoding="utf-8", capture_output=True,
                                      check=False)
                self.assertEqual(done.returncode, 0, done.stderr)

    def check_saved_programs(self, folders: list[Path], count: int) -> None:
        self.assertEqual(len(folders), count)
        self.tutor("list")  # updates old names
        for folder in folders:
            with self.subTest(folder.name):
                saved = {file: file.read_bytes() for file in folder.iterdir()}
                self.assertIn(f"{folder.name}/", self.tutor("start", number(folder)))
                self.assertEqual({file: file.read_bytes() for file in saved}, saved)


class Release7a99c81(TutorTest):
    def test_every_line_of_the_progress_file_is_understood(self) -> None:
        self.unpack("7a99c81")
        self.assertRegex(self.check_progress(), r"\b12 of \d+ points")

    def test_answers_and_scenarios_still_solve_their_exercises(self) -> None:
        self.check_answers(self.unpack("7a99c81"))


class Release94f2edb6(TutorTest):
    def setUp(self) -> None:
        super().setUp()
        self.exercises = self.unpack("94f2edb6")

    def test_every_line_of_the_progress_file_is_understood(self) -> None:
        self.check_progress()

    def test_answers_and_scenarios_still_solve_their_exercises(self) -> None:
        self.check_answers(self.exercises)

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(plain_programs(self.exercises), 6)

    def test_a_saved_program_compiles_after_a_reset(self) -> None:
        self.check_reset(self.exercises)


class ReleaseAea6053c(TutorTest):
    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(self.unpack("aea6053c"), 17)

    def test_a_saved_program_compiles_after_a_reset(self) -> None:
        self.check_reset(self.unpack("aea6053c"))


class Release80886f32(TutorTest):
    """The last release without a main path. Its reader has solved all 102 exercises."""

    def setUp(self) -> None:
        super().setUp()
        self.exercises = self.unpack("80886f32")

    def test_progress_is_kept_and_leads_to_the_next_new_exercise(self) -> None:
        self.assertIn("15a is next", self.check_progress())

    def test_answers_and_scenarios_still_solve_their_exercises(self) -> None:
        self.check_answers(self.exercises)

    def test_the_migration_changes_only_the_outdated_lines(self) -> None:
        files = [file for file in self.folder.glob("my/**/*") if file.is_file()]
        before = {file: file.read_bytes().splitlines(True) for file in files}
        self.tutor("list")
        after = {file: file.read_bytes().splitlines(True) for file in files}
        changed = [old for file in files for old, new in zip(before[file], after[file], strict=True)
                   if old != new]
        self.assertEqual(Counter(line.split()[0] for line in changed),
                         {b"node": 9, b"deliver": 1, b"drop": 7})

    def test_answers_and_scenarios_keep_their_points(self) -> None:
        self.assertEqual(self.points(without_cpp(self.exercises)), [1] * 57)

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(plain_programs(self.exercises), 17)

    def test_a_saved_program_compiles_after_a_reset(self) -> None:
        self.check_reset(self.exercises)


class Release7d229af9(TutorTest):
    """Its archive has only the new and changed solutions."""

    def test_every_line_of_the_progress_file_is_understood(self) -> None:
        self.unpack("80886f32", "7d229af9")
        self.check_progress()

    def test_answers_and_scenarios_still_solve_their_exercises(self) -> None:
        self.check_answers(self.unpack("7d229af9"))

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(plain_programs(self.unpack("7d229af9")), 13)


class Release0fa40405(TutorTest):
    """Its archive has the three exercises that it added, which reproductions_test.py grades."""

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        programs = self.unpack("0fa40405")
        self.check_progress()
        self.check_saved_programs(programs, 3)


class Release4a6eadc0(TutorTest):
    """Its archive has the one exercise whose files it changed."""

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(self.unpack("4a6eadc0"), 1)


class Release8da6f341(TutorTest):
    """Its tutor has recorded solved and started exercises of every kind, and an own Raft."""

    def setUp(self) -> None:
        super().setUp()
        self.exercises = self.unpack("8da6f341")

    def test_progress_survives_the_next_change(self) -> None:
        self.assertEqual(count_solved(self.tutor("list")), 10)
        before = self.progress()
        self.assertIn("Hint 3 of 3", self.tutor("hint", "2.3"))
        name = "02-election/03-split-vote"
        hinted = before[name].replace("hints 2", "hints 3")
        self.assertEqual(self.progress(), before | {name: hinted})

    def test_answers_and_scenarios_keep_their_verdicts(self) -> None:
        progress = self.progress()
        for folder in without_cpp(self.exercises):
            solved = "solved" in progress.get(f"{folder.parent.name}/{folder.name}", "")
            with self.subTest(folder.name):
                self.tutor("run", number(folder), status=0 if solved else 1)

    def test_every_exercise_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(self.exercises, 18)

    def test_the_own_raft_keeps_its_results_and_its_language(self) -> None:
        self.assertIn("Hint 2 of 3", self.tutor("hint", "own-raft"))  # of the level that failed
        # Between them, these levels use every optional feature of the own-Raft protocol.
        for level in (4, 15, 18, 21, 22, 23):
            with self.subTest(level=level):
                self.assertIn("raft.py", self.tutor("run", "own-raft", "--level", str(level)))


class Release8c49f260(TutorTest):
    """Its archive has chapter 15's exercises, and the solutions that it changed."""

    def setUp(self) -> None:
        super().setUp()
        self.exercises = self.unpack("8c49f260")

    def test_every_line_of_the_progress_file_is_understood(self) -> None:
        self.assertEqual(count_solved(self.check_progress()), 15)

    def test_answers_and_scenarios_still_solve_their_exercises(self) -> None:
        self.check_answers(self.exercises)

    def test_every_exercise_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(self.exercises, 23)

    def test_the_own_raft_is_found_by_its_relative_directory(self) -> None:
        self.assertIn("my/python", self.tutor("run", "own-raft", "--level", "1"))


class BrowserProgress(TutorTest):
    def test_the_export_of_8c49f260_keeps_its_answers_and_their_backups(self) -> None:
        exported = HERE / "8c49f260/raft-exercises.json"
        self.tutor("import", str(exported))
        for name, facts in json.loads(exported.read_bytes())["exercises"].items():
            self.assertCountEqual([file.read_text(encoding="utf-8")
                                   for file in (self.folder / "my" / name).iterdir()],
                                  [facts["mine"], *facts.get("backups", [])])
            self.tutor("run", name)

    def test_the_export_of_8da6f341_is_imported_whole(self) -> None:
        exported, again = HERE / "8da6f341/raft-exercises.json", self.folder / "again.json"
        self.tutor("import", str(exported))
        self.tutor("export", str(again))
        expected = exported.read_text(encoding="utf-8").replace(
            "node safety without CommitCurrentTermOnly",
            "node plain-before-no-op without commit-current-term").replace(
            "node safety", "node raft")
        self.assertEqual(json.loads(again.read_bytes()), json.loads(expected))

    def test_its_solved_exercises_stay_solved(self) -> None:
        exported = HERE / "8da6f341/raft-exercises.json"
        self.tutor("import", str(exported))
        for name, facts in json.loads(exported.read_bytes())["exercises"].items():
            if "solved" in facts:
                self.tutor("run", name)


def without_cpp(exercises: list[Path]) -> list[Path]:
    return [folder for folder in exercises if not any(folder.glob("*.h"))]


def plain_programs(exercises: list[Path]) -> list[Path]:
    return [folder for folder in exercises if (folder / "raft.h").exists()]


def number(exercise: Path) -> str:
    return f"{int(exercise.parent.name[:2])}.{int(exercise.name[:2])}"


if __name__ == "__main__":
    unittest.main()
