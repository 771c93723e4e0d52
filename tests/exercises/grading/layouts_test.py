#!/usr/bin/python3
"""Whose work the grader finds in a class folder, and which files it picks. Nothing is run."""

import gzip
import io
import json
import tarfile
import unittest
import zipfile
from pathlib import PurePosixPath
from unittest import mock

from classroom import EXERCISES, OWN_RAFT, Classroom, inside, path_of, solutions, starters

import reports
from grading import GradingRun
from options import parse
from results import Status

SHEET, TASK = path_of("2.1"), path_of("2.3")
FIRST, SECOND = solutions("2.1"), solutions("2.3")
WORK = FIRST | SECOND
MY = inside("my", WORK)
DRAFT = inside("my", FIRST | {TASK: b"servers 5\n"})
LOOSE = {"answers.txt": WORK[SHEET], "task.raft": WORK[TASK]}
HEADER = b"class OwnRaft {};\n"
EXERCISE_OPTIONS, LEVEL_OPTIONS = ("--exercises", "2.1,2.3"), ("--levels", "1")
CLONE = {".git/HEAD": "ref: refs/heads/main\n", "README.md": "# Week 1\n"}
BOOK = CLONE | {"exercises/tutor/main.py": "", "exercises/own-raft/starter/own_raft.h": HEADER,
                "tests/exercises/one_class.h": HEADER, "diagrams/figure.raft": "servers 3\n",
                f"exercises/{EXERCISES['2.1'].name}/solution/answers.txt": WORK[SHEET]}
METADATA = """\
---
submission_1:
  :submitters:
  - :name: Ada Quill
    :sid: '007'
    :email: ada@example.edu
  :created_at: 2026-02-03 10:15:00.000000000 Z
  :results:
    output: |-
      :submitters:
      - :name: Printed Text
submission_2:
  :score: 0.0
  :submitters:
  - :email: bo@example.edu
    :sid:
    :name: 'Bo O''Marsh'
  - :name: "Zo\\xEB 李"
    :sid: 9
submission_3:
  :submitters:
  - :name: Cy Absent
"""


def zipped(files):
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return stream.getvalue()


def tarred(files, mode="w:gz", kind=tarfile.REGTYPE):
    stream = io.BytesIO()
    with tarfile.open(fileobj=stream, mode=mode) as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size, member.type = len(content), kind
            archive.addfile(member, io.BytesIO(content))
    return stream.getvalue()


class Row:
    """What the grader knows about a student before it runs anything."""

    def __init__(self, grade, submission):
        self.grade, self.notes = grade, " ".join(grade.notes)
        self.statuses = [result.status for result in grade.results.values()]
        self.files = {str(path): (submission.workspace / "my" / path).read_bytes()
                      for path in submission.files}


class LayoutTest(unittest.TestCase):
    def setUp(self):
        for module in ("options", "grading"):  # loading the exercises is the slowest step
            self.enterContext(mock.patch(f"{module}.all_exercises", lambda: [*EXERCISES.values()]))

    def read(self, files, options=EXERCISE_OPTIONS):
        room = Classroom(self.addCleanup)
        room.add(".", files)
        run = GradingRun(parse([str(room.folder), *options, "-o", str(room.top / "out.csv")]))
        return {grade.student: Row(grade, submission)
                for grade, submission in zip(run.grades, run.unpack(room.work))}

    def assert_class(self, files, names, work=WORK, options=EXERCISE_OPTIONS):
        rows = self.read(files, options)
        self.assertEqual([*rows], names)
        for row in rows.values():
            self.assertEqual(set(row.statuses), {Status.NOT_GRADED}, reports.details(row.grade))
            self.assertEqual({path: row.files.get(path) for path in work}, work)
        return rows[names[0]]

    def assert_work(self, files, work=WORK, options=EXERCISE_OPTIONS):
        return self.assert_class(inside("ada", files), ["ada"], work, options)

    def assert_problem(self, files, text, options=EXERCISE_OPTIONS):
        row = self.read(inside("ada", files), options)["ada"]
        self.assertIn(text, " ".join(result.message for result in row.grade.results.values()
                                     if result.status == Status.MALFORMED))
        return row


class Archives(LayoutTest):
    def test_each_format_gives_the_students_name_and_no_note(self):
        for name, content in {"ada.zip": zipped(MY), "ada.tar.gz": tarred(MY),
                              "ada.TGZ": tarred(inside(".", MY)), "ada.tar": tarred(MY, "w"),
                              "ada.tgz": tarred(MY, "w"), "ada.ZIP": tarred(MY)}.items():
            with self.subTest(name):
                self.assertEqual(self.assert_class({name: content}, ["ada"]).notes, "")

    def test_parts_are_combined(self):
        export = json.dumps({"raft-exercises": 1, "exercises": {
            EXERCISES["2.3"].name: {"mine": WORK[TASK].decode()}}})
        first, second = inside("my", FIRST), inside("my", SECOND)
        self.assert_work(first | {"part2.zip": zipped(second)})
        self.assert_work({"part1.zip": zipped(first), "part2.tar.gz": tarred(second)})
        self.assert_work({"my.zip": zipped(first), "raft-exercises.json": export})
        self.assert_work({"a.zip": zipped(starters("2.3") | FIRST),
                          "b.zip": zipped(starters("2.1") | SECOND)})

    def test_nesting_is_bounded(self):
        nested = zipped({"b.tar.gz": tarred({"c.zip": zipped(MY)})})
        self.assert_work({"a.zip": nested})
        self.assert_problem({"top.zip": zipped({"a.zip": nested})}, "nested in 3 other archives")

    def test_an_unreadable_part_is_reported(self):
        row = self.read(inside("ada", FIRST | {"b.zip": "x", "c.rar": "x"}))["ada"]
        self.assertRegex(row.notes, r"b\.zip is not a readable archive.*Not recognized: .*c\.rar")

    def test_bad_tar_archives(self):
        self.assert_problem({"a.tgz": tarred(MY)[:-30]}, "not a readable archive")
        self.assert_problem({"a.tgz": tarred(MY | {"../x": b""})}, "leads outside")
        self.assert_problem({"a.tgz": tarred({SHEET: b""}, kind=tarfile.SYMTYPE)}, "symbolic link")
        self.assert_problem({"a.tgz": tarred({SHEET: b""}, kind=tarfile.LNKTYPE)}, "not a regular")
        with mock.patch("sources.MAX_UNPACKED_SIZE", 1 << 20):
            self.assert_problem({"a.tgz": gzip.compress(bytes(2 << 20))}, "more than 1 MB")


class LooseFiles(LayoutTest):
    def test_the_assignment_decides_what_a_name_means(self):
        self.assertIn(f"Graded task.raft as my/{TASK}.", self.assert_work(LOOSE).notes)

    def test_renamed_files(self):
        for sheet, task in (("Answers.TXT", "task.raft.txt"), ("answers (1).txt", "ada.raft"),
                            ("2.1/a.txt", "2.3/a.raft"), (SHEET + ".txt", "old/" + TASK)):
            with self.subTest(sheet):
                self.assert_work({sheet: WORK[SHEET], task: WORK[TASK], "README.txt": "Hello"})

    def test_the_questions_identify_an_answer_sheet_from_windows(self):
        for encoding in ("utf-8", "utf-8-sig"):
            work = {path: text.decode().replace("\n", "\r\n").encode(encoding)
                    for path, text in solutions("1.2", "2.1").items()}
            self.assert_work({"answers.txt": work[SHEET], "answers-1.txt": work[path_of("1.2")]},
                             work, ("--exercises", "1.2,2.1"))

    def test_a_file_that_fits_two_exercises_is_not_guessed(self):
        self.assert_problem({"task.raft": "servers 5\n"}, f"whether my/{TASK} is task.raft",
                            ("--exercises", "2.3,2.4"))

    def test_an_answer_to_another_exercise_is_missing_with_a_reason(self):
        row = self.read({"ada/answers.txt": solutions("1.2")[path_of("1.2")]})["ada"]
        self.assertIn(f"my/{SHEET} was not submitted", reports.details(row.grade))

    def test_headers(self):
        for name in ("own_raft.h", "ada_raft.h", "src/Own_Raft (2).h"):
            log = str(PurePosixPath(name).with_name("log.h"))
            self.assert_work({name: HEADER, log: b"class OwnRaft;"},
                             {OWN_RAFT: HEADER, "own-raft/log.h": b"class OwnRaft;"}, LEVEL_OPTIONS)
        parts = {"own_raft.h": b'#include "server.h"', "server.h": HEADER}
        row = self.assert_work(parts, inside("own-raft", parts), LEVEL_OPTIONS)
        self.assertEqual(row.notes, "")


class Programs(LayoutTest):
    FILES = {"raft.py": b"import log", "log.py": b"entries = []"}

    def assert_program(self, files, command, expected=FILES):
        return self.assert_work(files, inside("own-raft", expected),
                                ("--levels", "1", "--command", command))

    def test_the_program_is_where_the_commands_file_is(self):
        for command in ("python3 -u raft.py", "./raft.py", "cat raft.py", "sh -c run"):
            for files in (self.FILES, inside("my/own-raft", self.FILES) | MY,
                          {"a.tgz": tarred(inside("hw", self.FILES)), "report.pdf": "x"}):
                with self.subTest(command=command, files=files):
                    self.assertEqual(self.assert_program(files, command).notes, "")
        nested = inside("src", self.FILES) | {"config": b"x"}
        self.assert_program(inside("hw", nested), "python3 src/raft.py", nested)

    def test_a_renamed_program(self):
        row = self.assert_program({"ada.py": "x"}, "python3 raft.py", {"raft.py": b"x"})
        self.assertIn("Graded ada.py as my/own-raft/raft.py", row.notes)
        self.assert_problem({"a.py": "x", "b.py": "y"}, "is a.py, b.py",
                            ("--levels", "1", "--command", "python3 raft.py"))

    def test_another_language_is_pointed_out(self):
        self.assert_problem({"my/own-raft/raft.js": "x"}, "only my/own-raft/raft.js",
                            ("--levels", "1", "--command", "python3 raft.py"))


class Resubmissions(LayoutTest):
    def test_a_numbered_copy_is_newer(self):
        for name in ("my-1.zip", "my (1).zip"):
            row = self.assert_work({"my.zip": zipped(DRAFT), name: zipped(MY)})
            self.assertIn(f"ignored a different version: my.zip/my/{TASK}", row.notes)

    def test_versions_without_an_order_cost_only_the_file_that_differs(self):
        row = self.assert_problem({"new.zip": zipped(DRAFT), "final.zip": zipped(MY)},
                                  f"different versions of my/{TASK}")
        self.assertEqual(row.statuses, [Status.NOT_GRADED, Status.MALFORMED])

    def test_identical_copies_need_no_note(self):
        self.assertEqual(self.assert_work(MY | {"my.zip": zipped(MY)}).notes, "")

    def test_a_program_is_not_mixed_from_two_versions(self):
        row = self.assert_work(
            {"a.zip": zipped(FIRST | {OWN_RAFT: "// old", "own-raft/old.h": "x"}),
             "a-1.zip": zipped({OWN_RAFT: HEADER})}, {OWN_RAFT: HEADER}, LEVEL_OPTIONS)
        self.assertNotIn("own-raft/old.h", row.files)

    def test_two_entries_with_one_name_are_pointed_out(self):
        row = self.assert_class(inside("ada", MY) | {"ada.zip": zipped(MY)}, ["ada", "ada.zip"])
        self.assertIn("2 submissions have the name ada", row.notes)


class Canvas(LayoutTest):
    def test_names(self):
        for file, name in (("quillada_12_67_my.zip", "quillada (12)"),
                           ("quillada_LATE_12_67_hw_1_2_my.zip", "quillada (12)"),
                           ("de_la_peña_12_67_my.tar-1.gz", "de_la_peña (12)"),
                           ("anon_aB3x9_67_my.zip", "anon_aB3x9"),
                           ("anon_12345_67_my.zip", "anon_12345"),
                           ("LATE_anon_aB3x9_67_my.zip", "anon_aB3x9")):
            with self.subTest(file):
                row = self.assert_class({file: zipped(MY)}, [name])
                self.assertEqual("late" in row.notes, "LATE" in file)

    def test_namesakes_are_told_apart_by_their_ids(self):
        self.assert_class({"submissions/li_1_7_my.zip": zipped(MY),
                           "submissions/li_2_8_my.zip": zipped(MY)}, ["li (1)", "li (2)"])

    def test_similar_names_are_not_merged(self):
        self.assert_class({"hw_1_2_ada.zip": zipped(MY), "hw_1_2_bo.zip": zipped(MY)},
                          ["hw_1_2_ada", "hw_1_2_bo"])

    def test_the_later_upload_counts(self):
        row = self.assert_class({"ada_1_99_z.zip": zipped(DRAFT), "ada_1_100_a.zip": zipped(MY)},
                                ["ada (1)"])
        self.assertIn("ignored a different version: ada_1_99_z.zip", row.notes)

    def test_separate_files_are_one_submission(self):
        self.assert_class({"ada_1_7_answers.txt": WORK[SHEET], "ada_1_8_task-2.raft": WORK[TASK]},
                          ["ada (1)"])
        self.assert_class({"ada_1_98_own_raft.h": "// old", "ada_1_99_log.h": "// old",
                           "ada_1_100_own_raft-1.h": HEADER, "ada_1_101_log-1.h": "// new"},
                          ["ada (1)"], {OWN_RAFT: HEADER, "own-raft/log.h": b"// new"},
                          LEVEL_OPTIONS)

    def test_a_student_who_sent_something_else_has_a_row(self):
        rows = self.read({"ada_1_text.html": "x", "bo_2_7_answers.csv": "x"})
        self.assertEqual({name: row.grade.status for name, row in rows.items()},
                         {"ada (1)": Status.MALFORMED, "bo (2)": Status.MALFORMED})


class Gradescope(LayoutTest):
    def test_rows_have_the_names_in_the_metadata(self):
        files = {"submission_metadata.yml": METADATA.replace("\n", "\r\n")}
        for number in (1, 2, 4):
            files |= inside(f"submission_{number}", MY)
        rows = self.read(inside("assignment_5_export", files))
        self.assertEqual([*rows], ["Ada Quill (007)", "Bo O'Marsh (bo@example.edu)", "Cy Absent",
                                   "submission_4", "Zoë 李 (9)"])
        self.assertEqual([row.files for row in rows.values()], [WORK, WORK, {}, WORK, WORK])
        self.assertIn("as a group", rows["Zoë 李 (9)"].notes)
        self.assertIn("submission_3, which is not there", rows["Cy Absent"].notes)
        self.assertIn("has no name", rows["submission_4"].notes)


class GitHubClassroom(LayoutTest):
    def test_rows_have_the_user_names(self):
        clones = inside("week-1-ada-q", CLONE | MY) | inside("week-1-abo", CLONE | WORK)
        self.assert_class(clones, ["abo", "ada-q"])
        self.assert_class(inside("week-1-submissions/week-1-ada-q", CLONE | MY), ["ada-q"])
        self.assert_class(inside("ann-li", MY) | inside("ann-wu", MY), ["ann-li", "ann-wu"])

    def test_the_books_own_files_are_not_graded(self):
        self.assertEqual(self.assert_work(BOOK | MY).notes, "")
        for options in (EXERCISE_OPTIONS, LEVEL_OPTIONS):
            self.assert_problem(BOOK, 'must run "git add my"', options)
        self.assert_problem(CLONE | {".gitignore": "/build/\n/my/\n"}, "remove that line")


if __name__ == "__main__":
    unittest.main()
