"""The tutor accepts readers' my/ directories from earlier releases.

The C++ solutions in them are built and run by the compat.exercise-* tests.
"""

import importlib
import json
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from raft_program import HERE, RAFT, ROOT, ProgramTest

MY = HERE / "7a99c81/my"


class TutorTest(ProgramTest):
    def setUp(self) -> None:
        super().setUp()
        shutil.copytree(ROOT / "exercises", self.folder / "exercises")
        for name in ("code", "diagrams"):
            (self.folder / name).symlink_to(ROOT / name)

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
        solved = (self.folder / "my/progress.txt").read_text(encoding="utf-8").count(" solved ")
        listed = self.tutor("list")
        self.assertNotIn("not understood", " ".join(listed.split()))
        self.assertRegex(listed, rf"\b{solved} of \d+")
        return listed

    def grade(self, *options: str) -> dict[str, int]:
        """The points for each exercise, without the solutions that need a compiler."""
        room, report = self.folder / "class", self.folder / "grades.json"
        shutil.copytree(self.folder / "my", room / "ada", dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns("*.h", "*.cpp"))
        done = subprocess.run([sys.executable, "-B", ROOT / "exercises/grader/grade.py", room,
                               "-o", report, *options], capture_output=True, check=False)
        self.assertEqual(done.returncode, 1, done.stderr)
        results = json.loads(report.read_bytes())["students"][0]["results"]
        return {one["item"]: one["points"] for one in results if one["item"].startswith("exercise")}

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


class Release80886f32(TutorTest):
    """The last release without a main path. Its reader has solved all 102 exercises."""

    def setUp(self) -> None:
        super().setUp()
        subprocess.run(["tar", "-xJf", HERE / "80886f32/my.tar.xz"], cwd=self.folder, check=True)
        self.exercises = sorted(self.folder.glob("my/[0-9]*/*"))
        self.texts = [folder for folder in self.exercises if not any(folder.glob("*.h"))]
        self.assertEqual((len(self.exercises), len(self.texts)), (102, 57))

    def test_progress_is_kept_and_leads_to_the_first_new_exercise(self) -> None:
        self.assertIn("1c is next", self.check_progress())

    def test_selections_keep_their_exercises_order_and_points(self) -> None:
        points = [(f"exercise {number(one)}", int(one in self.texts)) for one in self.exercises]
        self.assertEqual([*self.grade().items()], points)
        self.assertEqual([*self.grade("--exercises", "3").items()], points[13:22])

    def test_old_solutions_count_on_the_main_path(self) -> None:
        self.assertEqual(self.grade("--exercises", "3a-3c"),
                         {"exercise 3a": 0, "exercise 3b": 1, "exercise 3c": 1})

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs([one for one in self.exercises if (one / "raft.h").exists()])

    def test_the_runs_of_break_exercises_accept_the_old_rule_names(self) -> None:
        for name, rule, violated in (
                ("04-safety/02-fallen-behind", "ElectionRestriction", "Leader Completeness"),
                ("04-safety/05-forgetful", "Durability", "Leader Completeness"),
                ("10-availability/03-heard-and-deaf", "CheckQuorum", "Progress")):
            done = subprocess.run([RAFT, "run", ROOT / "exercises" / name / "run.raft", "--without",
                                   rule], encoding="utf-8", capture_output=True, check=False)
            self.assertEqual(done.returncode, 1, done.stderr)
            self.assertIn(violated, done.stdout)


class Release7d229af9(TutorTest):
    """The first release with labels. Its archive has only the new and changed solutions."""

    def setUp(self) -> None:
        super().setUp()
        for release in ("80886f32", "7d229af9"):
            subprocess.run(["tar", "-xJf", HERE / release / "my.tar.xz"], cwd=self.folder,
                           check=True)
        lines = (HERE / "7d229af9/labels.txt").read_text(encoding="utf-8").splitlines()
        self.labels = {label: self.folder / "my" / name for label, name in map(str.split, lines)}
        self.assertEqual(len(self.labels), 63)

    def test_every_line_of_the_progress_file_is_understood(self) -> None:
        self.check_progress()

    def test_the_main_path_keeps_its_labels_order_and_points(self) -> None:
        points = [(f"exercise {label}", int(not any(folder.glob("*.h"))))
                  for label, folder in self.labels.items()]
        self.assertEqual([*self.grade("--main-path").items()], points)

    def test_labels_and_numbers_name_the_same_exercises(self) -> None:
        sys.path.insert(0, str(ROOT / "exercises/tutor"))
        today = {one.label: (one.number, self.folder / "my" / one.name)
                 for one in importlib.import_module("exercise").all_exercises()}
        for label, folder in self.labels.items():
            self.assertEqual(today[label], (number(folder), folder))

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs([self.labels[label] for label in ("2e", "2f", "7d")])


class Release0fa40405(TutorTest):
    """Its archive has the three exercises that it added, which reproductions_test.py grades."""

    def test_its_edition_keeps_its_labels_and_order(self) -> None:
        subprocess.run(["tar", "-xJf", HERE / "7d229af9/my.tar.xz"], cwd=self.folder, check=True)
        lines = (HERE / "0fa40405/labels.txt").read_text(encoding="utf-8").splitlines()
        self.assertEqual([*self.grade("--main-path", "--edition", "0.6")],
                         [f"exercise {line.split()[0]}" for line in lines])

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        subprocess.run(["tar", "-xJf", HERE / "0fa40405/my.tar.xz"], cwd=self.folder, check=True)
        self.check_progress()
        programs = sorted(self.folder.glob("my/[0-9]*/*"))
        self.assertEqual(len(programs), 3)
        self.check_saved_programs(programs)


class Release4a6eadc0(TutorTest):
    """Its archive has the one exercise whose files it changed."""

    def test_a_saved_program_keeps_its_number_and_all_its_files(self) -> None:
        subprocess.run(["tar", "-xJf", HERE / "4a6eadc0/my.tar.xz"], cwd=self.folder, check=True)
        self.check_saved_programs([self.folder / "my/14-testing/03-leader-completeness"])


class Release8da6f341(TutorTest):
    """Its tutor has recorded solved and started exercises of every kind, and an own Raft."""

    def setUp(self) -> None:
        super().setUp()
        subprocess.run(["tar", "-xJf", HERE / "8da6f341/my.tar.xz"], cwd=self.folder, check=True)
        self.my = self.folder / "my"

    def test_progress_survives_the_next_change(self) -> None:
        self.assertRegex(self.tutor("list"), r"\b10 of \d+")
        before = self.progress()
        self.assertIn("Hint 3 of 3", self.tutor("hint", "2.3"))
        name = "02-election/03-split-vote"
        hinted = before[name].replace("hints 2", "hints 3")
        self.assertEqual(self.progress(), before | {name: hinted})

    def test_answers_and_scenarios_keep_their_verdicts(self) -> None:
        progress = self.progress()
        for folder in self.my.glob("[0-9]*/*"):
            if not any(folder.glob("*.h")):
                solved = "solved" in progress.get(f"{folder.parent.name}/{folder.name}", "")
                with self.subTest(folder.name):
                    self.tutor("run", number(folder), status=0 if solved else 1)

    def test_every_exercise_keeps_its_number_and_all_its_files(self) -> None:
        self.check_saved_programs(sorted(self.my.glob("[0-9]*/*")))

    def test_the_own_raft_keeps_its_results_and_its_language(self) -> None:
        self.assertIn("Hint 2 of 3", self.tutor("hint", "own-raft"))  # of the level that failed
        # Between them, these levels use every optional feature of the own-Raft protocol.
        for level in (4, 15, 18, 21, 22, 23):
            with self.subTest(level=level):
                self.assertIn("raft.py", self.tutor("run", "own-raft", "--level", str(level)))


class BrowserProgress(TutorTest):
    def test_the_export_of_8da6f341_is_imported_whole(self) -> None:
        exported, again = HERE / "8da6f341/raft-exercises.json", self.folder / "again.json"
        self.tutor("import", str(exported))
        self.tutor("export", str(again))
        self.assertEqual(json.loads(again.read_bytes()), json.loads(exported.read_bytes()))


def number(exercise: Path) -> str:
    return f"{int(exercise.parent.name[:2])}.{int(exercise.name[:2])}"


if __name__ == "__main__":
    unittest.main()
