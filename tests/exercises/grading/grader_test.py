#!/usr/bin/python3
"""The parts of `./learn grade`, and whole runs that need no compiler."""

import csv
import glob
import io
import json
import os
import re
import shlex
import signal
import stat
import sys
import time
import unittest
import zipfile
from dataclasses import replace
from pathlib import PurePosixPath
from unittest import mock
from xml.etree import ElementTree

from classroom import (EXERCISES, OPT_OUT, OWN_RAFT, ROOT, Classroom, inside, path_of,
                       processes_in, result_of, snapshot, solutions, starters, statuses)
from starvation import starved

import checks
import console
import grading
import options
import reports
import sources
from escaping import spreadsheet_text
from execution import execute
from limits import MB, Limits
from processes import adopt_orphans
from results import Grade, Item, Result, Status
from roster import find_students
from sandbox import UNCONFINED
from stopwatch import MAX_SLOWDOWN, Stopwatch
from submissions import Unpacker, recognizer_for
from workers import Task, error_of, run_tasks

ANSWERS = solutions("1.2")
ITEM = Item("exercise 1.1", "Majority", 1)
LEVEL = Item("level 4", "Agreement", 6, is_level=True)


def python(code):
    program = f"import tempfile, threading, time\n{code}"
    return shlex.join([os.path.realpath(sys.executable), "-S", "-c", program])


class InClassroom(unittest.TestCase):
    def setUp(self):
        self.room = Classroom(self.addCleanup)


class Unpacking(InClassroom):
    def unpack(self, source):
        workspace = self.room.work / str(len(os.listdir(self.room.work)))
        exercises = [*EXERCISES.values()]
        recognizer = recognizer_for(exercises, {PurePosixPath(path_of("1.2"))})
        return Unpacker(exercises).unpack([source], recognizer, workspace)

    def assert_unpacks(self, source, files):
        submission = self.unpack(source)
        self.assertEqual(submission.error, "")
        self.assertEqual({str(path): (submission.workspace / "my" / path).read_bytes()
                          for path in submission.files}, files)
        return submission

    def assert_malformed(self, source, message, file=path_of("1.2")):
        status, found = self.unpack(source).problem_with(PurePosixPath(file))
        self.assertEqual(status, Status.MALFORMED)
        self.assertIn(message, found)

    def test_my_is_found_at_any_depth(self):
        self.assert_unpacks(self.room.add("a", ANSWERS), ANSWERS)
        self.assert_unpacks(self.room.add("b", inside("my", ANSWERS)), ANSWERS)
        self.assert_unpacks(self.room.add("c", inside("hw 1/raft/my", ANSWERS)), ANSWERS)

    def test_archives_from_macos_windows_and_course_platforms(self):
        mac = inside("hw/my", ANSWERS | {".DS_Store": "x"}) | inside("__MACOSX/hw/my", ANSWERS)
        self.assert_unpacks(self.room.add_zip("a.zip", mac), ANSWERS)
        windows = {path.replace("/", "\\"): text for path, text in inside("my", ANSWERS).items()}
        self.assert_unpacks(self.room.add_zip("b.ZIP", windows), ANSWERS)
        self.assert_unpacks(self.room.add_zip("Ada_1_file/my.zip", ANSWERS).parent, ANSWERS)

    def test_own_raft_may_come_without_its_folder(self):
        files = {"own_raft.h": b"// a", "parts/log.h": b"// b"}
        self.assert_unpacks(self.room.add("a", files), inside("own-raft", files))

    def test_an_export_gives_its_answers_but_not_its_claims(self):
        export = {"raft-exercises": 1, "exercises": {
            EXERCISES["1.2"].name: {"mine": ANSWERS[path_of("1.2")].decode()},
            EXERCISES["2.3"].name: {"solved": "2026-01-01"}, "../x": {"mine": "x"}}}
        self.assert_unpacks(self.room.add("a", {"x.json": json.dumps(export)}), ANSWERS)
        for number, text in enumerate(("{", "[]", "[" * 100_000, '{"raft-exercises": 1}')):
            self.assert_malformed(self.room.add(str(number), {"x.json": text}), "not a progress")

    def test_a_second_copy_is_reported(self):
        backup = inside("my", ANSWERS) | inside("my copy", starters("1.2"))
        self.assertEqual(self.assert_unpacks(self.room.add("a", backup), ANSWERS).notes,
                         [f"Graded my/{path_of('1.2')} and ignored a different version: "
                          f"my copy/{path_of('1.2')}."])
        two = inside("v1/my", ANSWERS) | inside("v2/my", {path_of("1.2"): "x"})
        self.assert_malformed(self.room.add("b", two), "Found different versions")

    def test_the_repositorys_own_test_data_is_not_a_submission(self):
        for folder in ("compat", "stored_data"):
            clone = self.room.add(folder, inside(f"raft/tests/{folder}/0.1/my", ANSWERS))
            self.assert_malformed(clone, "no exercise files")

    def test_a_wrong_name_is_pointed_out(self):
        misnamed = {EXERCISES["1.2"].name + "/answers.docx": "x"}
        folder = self.room.add("a", solutions("2.3") | misnamed)
        self.assert_malformed(folder, "has no answers.txt. It contains answers.docx")
        self.assertEqual(self.unpack(folder).problem_with(PurePosixPath(OWN_RAFT))[0], "missing")

    def test_the_rest_of_the_plain_program_is_not_reported_as_misplaced(self):
        exercise = EXERCISES["6.4"]
        files = {f"{exercise.name}/{name}": file.read_bytes()
                 for name, file in exercise.starter_files.items()}
        self.assertEqual(self.unpack(self.room.add("a", files)).notes, [])

    def test_links_and_special_files_are_not_opened(self):
        file = self.room.add("a", ANSWERS | solutions("2.3")) / path_of("1.2")
        file.unlink()
        file.symlink_to(EXERCISES["1.2"].solution)
        self.assert_malformed(self.room.folder / "a", "is a symbolic link")
        file.unlink()
        os.mkfifo(file)
        self.assert_malformed(self.room.folder / "a", "is not a regular file")
        file.unlink()
        file.parent.rmdir()
        file.parent.symlink_to(EXERCISES["1.2"].solution.parent)
        self.assert_malformed(self.room.folder / "a", "is a symbolic link")
        link = zipfile.ZipInfo(path_of("1.2"))
        link.external_attr = stat.S_IFLNK << 16
        self.assert_malformed(self.room.add_zip("b.zip", {link: "x"}), "is a symbolic link")
        os.mkfifo(self.room.folder / "c.zip")
        self.assert_malformed(self.room.folder / "c.zip", "is not a regular file")

    def test_an_archive_cannot_write_outside_the_workspace(self):
        for path in ("../../../escaped", "my\\..\\..\\..\\escaped", f"{self.room.top}/escaped"):
            self.assert_malformed(self.room.add_zip("a.zip", ANSWERS | {path: "x"}), "outside")
        self.assertEqual(list(self.room.top.rglob("escaped")), [])

    def test_size_limits(self):
        large = {path_of("1.2"): bytes(MB + 1)}
        self.assert_malformed(self.room.add_zip("a.zip", large), "larger than 1 MB")
        self.assert_unpacks(self.room.add("b", ANSWERS | {"core": bytes(MB + 1)}), ANSWERS)
        many = ANSWERS | {str(number): "" for number in range(2000)}
        self.assert_malformed(self.room.add_zip("c.zip", many), "more than 2,000 files")
        heavy = ANSWERS | {str(number): bytes(MB) for number in range(32)}
        self.assert_malformed(self.room.add_zip("d.zip", heavy), "32 MB")
        os.truncate(self.room.folder / "a.zip", sources.MAX_ARCHIVE_SIZE + 1)
        self.assert_malformed(self.room.folder / "a.zip", "over 50 MB")
        self.assert_malformed(self.room.add("e", inside("x/" * 40 + "my", ANSWERS)), "nested")

    def test_unusable_archives(self):
        self.assert_malformed(self.room.add_zip("a.zip", ANSWERS, zipfile.ZIP_BZIP2), "not Deflate")
        clash = ANSWERS | {"x": "", "x/y": ""}
        self.assert_malformed(self.room.add_zip("b.zip", clash), "cannot be unpacked")

    def test_a_damaged_archive_is_rejected_or_gives_the_original(self):
        archive = self.room.add_zip("a.zip", {OWN_RAFT: "// " + "raft " * 9})
        original = archive.read_bytes()
        for position in range(len(original)):
            damaged = bytearray(original)
            damaged[position] ^= 0xFF
            archive.write_bytes(damaged)
            submission = self.unpack(archive)
            if not submission.problem_with(PurePosixPath(OWN_RAFT)):
                self.assertEqual((submission.workspace / "my" / OWN_RAFT).read_bytes(),
                                 b"// " + b"raft " * 9)

    def test_students_are_sorted_and_no_two_share_a_name(self):
        self.room.add(".", dict.fromkeys(("bob.zip", "Cy.zip", "ada.zip", "x.rar", ".hidden"), ""))
        self.room.add("bob", {})
        self.room.add("__MACOSX", {})
        self.assertEqual([student.name for student in find_students(self.room.folder)],
                         ["ada", "bob", "bob.zip", "Cy", "x.rar"])


class Limiting(InClassroom):
    LIMITS = Limits(cpu_seconds=60, wall_seconds=600, memory=256 * MB, output=MB, file_size=MB)

    def shell(self, script, **limits):
        adopt_orphans()
        return execute(["sh", "-c", script], replace(self.LIMITS, **limits), self.room.work)

    def test_each_limit_has_its_status(self):
        for script, limits, status in (
                ("while :; do :; done", {"cpu_seconds": 1}, Status.TIMEOUT),
                ("exec sleep 600", {"wall_seconds": 0}, Status.WALL_TIMEOUT),
                ("exec yes", {}, Status.OUTPUT_LIMIT),
                ("exec head -c 2000000 /dev/zero >file", {}, Status.FILE_LIMIT)):
            self.assertEqual(self.shell(script, **limits).exceeded_limit(False).status, status)
        self.assertIsNone(self.shell("exit 3").exceeded_limit(False))
        self.assertEqual(self.shell("ulimit -v").done.printed.text, f"{256 * 1024}\n")

    def assert_exceeds(self, script, status, phrase, **limits):
        """Each script needs little even without its limit, and then ends."""
        limit = self.shell(script, **limits).exceeded_limit(False)
        self.assertEqual((limit and limit.status, limit and limit.phrase), (status, phrase))

    def test_the_memory_of_all_processes_counts_together(self):
        one = python("data = b'x' * (100 << 20); time.sleep(20)")
        self.assert_exceeds(f"{one} & {one} & {one}; wait", Status.MEMORY_LIMIT,
                            "exceeded the memory limit of 256 MB")

    def test_processes_and_threads_are_limited(self):
        threads = python("[threading.Thread(target=time.sleep, args=[20]).start() "
                         "for _ in range(40)]")
        for script in ("for n in $(seq 40); do sleep 20 & done; wait", threads):
            self.assert_exceeds(script, Status.PROCESS_LIMIT,
                                "exceeded the limit of 16 processes and threads", processes=16,
                                limits_address_space=False)

    def test_files_count_together_even_if_the_program_ends_at_once(self):
        script = "for n in $(seq 8); do head -c 600000 /dev/zero >$n; done"
        for each in (script, ">more"):
            self.assert_exceeds(each, Status.FILE_LIMIT, "exceeded the disk limit of 4 MB",
                                disk=4 * MB)
        self.assertFalse((self.room.work / "more").exists())

    def test_deleted_files_count_while_they_are_open(self):
        script = python("files = [tempfile.TemporaryFile(buffering=0) for _ in range(8)]; "
                        "[file.write(bytes(600000)) for file in files]; time.sleep(20)")
        self.assert_exceeds(script, Status.FILE_LIMIT, "exceeded the disk limit of 4 MB",
                            disk=4 * MB)

    def test_the_number_of_files_is_limited(self):
        self.assert_exceeds("touch $(seq 100)", Status.FILE_LIMIT, "exceeded the limit of 80 files",
                            disk=4 * MB)

    def test_the_depth_of_folders_is_limited(self):
        self.assert_exceeds(f"mkdir -p {'a/' * 110}", Status.FILE_LIMIT, "created a folder that is "
                            "unreadable, or exceeds the limit of 100 nested folders")

    def test_a_childs_wait_for_a_core_does_not_count_toward_the_wall_clock_limit(self):
        def check():  # in a worker, so that the rivals for the core are not its descendants
            execution = self.shell(f"{python(code)}; exit $?", wall_seconds=1)
            yield Result(ITEM, Status.PASSED, f"{execution.done.code} {execution.stopped_by}")

        with starved(seconds=2.5) as code:
            self.assertEqual(error_of(ITEM, check), "0 None")

    def test_the_stopwatch_counts_work_and_sleep_and_ends_an_endless_wait(self):
        quiet, loaded, stuck = Stopwatch(), Stopwatch(), Stopwatch()
        for stopwatch, elapsed in ((quiet, 2), (loaded, 2 * MAX_SLOWDOWN)):
            stopwatch.add(elapsed, cpu_seconds=2, is_busy=True)
            stopwatch.add(3, cpu_seconds=2, is_busy=False)
        stuck.add(5 * MAX_SLOWDOWN, cpu_seconds=0, is_busy=True)
        self.assertEqual([quiet.seconds, loaded.seconds, stuck.seconds], [5, 5, 5])

    def test_only_the_ends_of_a_long_output_are_kept(self):
        printed = self.shell("seq 100000").done.printed
        self.assertLessEqual(len(printed.begin + printed.end), 2 * self.LIMITS.kept_output)
        self.assertRegex(printed.shown(), r"(?s)\A1\n.*\n100000\Z")

    def test_a_child_in_another_session_is_killed(self):
        execution = self.shell("mkfifo f; setsid sh -c 'echo >f; exec sleep 600' & read x <f")
        self.assertTrue(execution.left_processes)
        self.assertEqual(processes_in(self.room.top), [])
        self.assertFalse(self.shell("true | true").left_processes)

    def test_the_teachers_environment_is_not_passed_on(self):
        os.environ["GTEST_FILTER"] = "nothing"
        self.addCleanup(os.environ.pop, "GTEST_FILTER")
        self.assertNotIn("GTEST_FILTER", self.shell("env").done.printed.text)

    def test_the_defaults_equal_those_of_the_own_raft_program(self):
        source = (ROOT / "exercises/own-raft/battery/program.cpp").read_text(encoding="utf-8")
        self.assertIn(f"longest_level = {checks.LEVEL_SECONDS}, "
                      f"longest_campaign = {checks.FUZZER_SECONDS};", source)
        self.assertIn(f"most_memory = rlim_t{{{checks.Budget().memory >> 30}}} << 30;", source)

    def test_the_simulator_and_the_chapter_tests_have_the_assumed_timing(self):
        for file, text in (("exercises/own-raft/pipe/stopwatch.h", f"slowdown = {MAX_SLOWDOWN};"),
                           ("code/tools/verify/runner.h",
                            f'"RAFT_VERIFY_TIMEOUT", {checks.VERIFY_TIMEOUT_SECONDS})')):
            self.assertIn(text, (ROOT / file).read_text(encoding="utf-8"))

    def test_the_chapter_tests_get_longer_timeouts_and_leave_no_files(self):
        def check():
            with checks.checker_for(self.room.work, checks.Budget(), UNCONFINED) as checker:
                done = checker.verify(["sh", "-c", "mkdir -m 0555 a; echo $RAFT_VERIFY_TIMEOUT"])
            yield Result(ITEM, Status.PASSED, done.printed.text)

        self.assertEqual((error_of(ITEM, check), os.listdir(self.room.work)), ("400\n", []))

    def test_a_worker_that_dies_costs_only_its_unfinished_items(self):
        def dies():
            yield Result(ITEM, Status.PASSED, passed=True)
            os.kill(os.getpid(), signal.SIGKILL)

        first, second = (Grade(name, {item: Result(item, Status.NOT_GRADED)
                                      for item in (ITEM, LEVEL)}) for name in "ab")
        list(run_tasks([Task(first, [ITEM, LEVEL], dies),
                        Task(second, [ITEM], lambda: [Result(ITEM, Status.FAILED)])], 1))
        self.assertEqual([result.status for result in first.results.values()],
                         [Status.PASSED, Status.GRADER_ERROR])
        self.assertEqual(second.results[ITEM].status, Status.FAILED)


class Reporting(unittest.TestCase):
    NAMES = ["=1+1", 'O"Neil, Jo', "a\r\nb\x1b[2J", os.fsdecode(b"Jos\xe9"), "李 Zoë", "<&]]>"]
    TEXT = "=cmd;=1+1\x00\x1b[31m\ufffe\x9b\n@x"

    def grades(self):
        return [Grade(name, {ITEM: Result(ITEM, Status.CRASHED, self.TEXT, output=self.TEXT),
                             LEVEL: Result(LEVEL, Status.PASSED, passed=True)}, [name])
                for name in self.NAMES]

    def test_what_a_spreadsheet_would_convert_gets_an_apostrophe(self):
        for text in ("=A1", "+1", "-1", "@x", " =A1", "007", "1e5", "3-4", "1/2", "12:30", "5%",
                     "$5", "(5)", ".5", "#N/A", "TRUE", "false", "MARCH1", "Sep-2", "May 5", "'x",
                     "＝1", "Mon, 5 Jan 2026"):
            self.assertEqual(spreadsheet_text(text), "'" + text)
        self.assertEqual(spreadsheet_text("\t=1"), "'\\x09=1")
        self.assertEqual(spreadsheet_text("\r=1"), "'\\x0d=1")
        for text in ("", "Ada", "May", "Mary2", "s1234567", "Zoë", "李雷", "Truman", "Ann-Marie"):
            self.assertEqual(spreadsheet_text(text), text)

    def test_csv_has_text_names_and_numeric_points(self):
        content = reports.as_csv(self.grades())
        self.assertTrue(content.startswith(b"\xef\xbb\xbf"))
        text = io.StringIO(content.decode("utf-8-sig"), newline="")
        rows = list(csv.DictReader(text, quoting=csv.QUOTE_NONNUMERIC))
        self.assertEqual([row["student"] for row in rows], [
            "'=1+1", 'O"Neil, Jo', "a\\x0d\\x0ab\\x1b[2J", "Jos\\xe9", "李 Zoë", "'<&]]>"])
        self.assertEqual(rows[4], {
            "student": "李 Zoë", "status": "crashed", "points": 6, "max points": 7,
            "exercise points": 0, "own-raft points": 6, "exercise 1.1": 0, "level 4": 6,
            "problems": "crashed: exercise 1.1",
            "details": "'=cmd;'=1+1\\x00\\x1b[31m\\ufffe\\x9b @x 李 Zoë"})

    def test_json_has_the_exact_names(self):
        students = json.loads(reports.as_json(self.grades()))["students"]
        self.assertEqual([student["student"] for student in students],
                         [*self.NAMES[:3], "Jos\\xe9", *self.NAMES[4:]])

    def test_junit_is_well_formed(self):
        suites = ElementTree.fromstring(reports.as_junit(self.grades()))
        self.assertEqual((suites.get("tests"), suites.get("failures")), ("12", "6"))
        self.assertEqual([suite.get("name") for suite in suites][3:],
                         ["Jos\\xe9", "李 Zoë", "<&]]>"])
        self.assertEqual(suites.find(".//failure").get("message"), "crashed")
        self.assertEqual(suites.findtext(".//system-out"),
                         "=cmd;=1+1\\x00\\x1b[31m\\ufffe\\x9b\n@x")

    def test_the_summary_has_no_control_characters(self):
        text = re.sub(r"\x1b\[(0|1|2|31)m", "", console.summary(self.grades()))
        self.assertTrue(text.replace("\n", "").isprintable(), text)
        self.assertIn("b\\x1b[2J", text)


class Selecting(unittest.TestCase):
    def parse(self, *arguments):
        return options.parse([str(Classroom(self.addCleanup).folder), *arguments])

    def selected(self, *arguments):
        return [exercise.label for exercise in self.parse(*arguments).exercises]

    def test_the_main_path_is_selected_in_its_order(self):
        self.assertEqual(self.selected("--main-path", "--exercises", "1,6.2"),
                         ["1a", "1b", "1c", "6.2"])
        self.assertEqual(self.selected("--exercises", "1c-2b,2.3"), ["1c", "2a", "2b"])
        whole = self.parse("--main-path")
        self.assertCountEqual(whole.exercises, [one for one in EXERCISES.values() if one.step])
        self.assertEqual(whole.levels, [])
        for text, message in (("1z", "no '1z'"), ("1a-1.4", "mixes"), ("2b-2a", "backwards")):
            self.assertRaisesRegex(options.UsageError, message, self.parse, "--exercises", text)

    def test_all_a_chapter_and_a_range_leave_nothing_out(self):
        self.assertEqual(self.selected(), [*EXERCISES])
        self.assertEqual(self.selected("--exercises", "all"), [*EXERCISES])
        self.assertEqual(self.selected("--exercises", "4"),
                         [number for number in EXERCISES if number.startswith("4.")])
        self.assertEqual(self.selected("--exercises", "1.4-2.1"), ["1.4", "1.5", "2.1"])
        self.assertEqual(self.selected("--exercises", "4f-5a"), ["4f", "4g", "5a"])

    def test_a_loose_file_is_recognized_by_its_label(self):
        room = Classroom(self.addCleanup)
        lines = EXERCISES["2.3"].solved_text().splitlines(True)
        room.add("ada", {"2b.raft": "".join(line for line in lines if line[0] != "#")})
        room.grade("--exercises", "2b,2c")
        self.assertEqual(statuses(room.students()["ada"]),
                         {"exercise 2b": "passed", "exercise 2c": "missing"})

    def test_numbers_ranges_and_chapters(self):
        chosen = set(self.selected("--exercises", "1, 4.5–4.7", "--exercises", "13.3"))
        self.assertEqual(chosen, {"1.1", "1.2", "1.3", "1.4", "1.5", "4.5", "4.6", "4.7", "13.3"})
        self.assertEqual(options.select("--levels", ["all"], ["1", "2"]), {"1", "2"})
        for text in ("", "1.9", "2-1", "1-", "x"):
            self.assertRaises(options.UsageError, options.select, "--x", [text], [*EXERCISES])

    def test_a_range_skips_retired_exercises(self):
        self.assertEqual(self.selected("--exercises", "2.2-2.7"), ["2.3", "2.4"])
        self.assertEqual(self.selected("--exercises", "4.7-4.12"), ["4.7", "4.12"])

    def test_a_retired_exercise_alone_is_an_error_that_names_its_section(self):
        for text in ("4.8", "4.7,4.8", "4.8-4.11"):
            with self.assertRaisesRegex(options.UsageError, "4.8 is retired.*The election restr"):
                self.selected("--exercises", text)
        with self.assertRaisesRegex(options.UsageError, "--weights: exercise 9.2 is retired"):
            self.selected("--weights", "9.2=3")

    def test_a_retired_exercises_file_is_no_answer_to_another(self):
        room = Classroom(self.addCleanup)
        header = "#pragma once\n"
        room.add("ada", {"my/02-election/02-may-i-vote/may_vote.h": header})
        room.add("bob", {"merge (1).h": header} | solutions("1.2"))
        room.grade("--exercises", "1.1")
        for student in room.students().values():
            self.assertEqual(statuses(student), {"exercise 1.1": "missing"})
            self.assertEqual(student["notes"], [])

    def test_old_names_are_updated_in_the_graders_copy_only(self):
        room = Classroom(self.addCleanup)
        old = EXERCISES["2.3"].solved_text().replace("plain-election", "election")
        room.add("ada", {"2b.raft": old})
        export = {"raft-exercises": 1, "exercises": {EXERCISES["2.3"].name: {"mine": old}}}
        room.add("bob", {"raft-exercises.json": json.dumps(export)})
        before = snapshot(room.folder)
        room.grade("--exercises", "2.3")
        self.assertEqual([statuses(student) for student in room.students().values()],
                         [{"exercise 2.3": "passed"}] * 2)
        self.assertEqual(snapshot(room.folder), before)


class WholeRuns(InClassroom):
    def fake_simulator(self, script):
        file = self.room.top / "raft"
        file.write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
        file.chmod(0o755)
        return str(file)

    def test_answers_are_run_and_progress_is_ignored(self):
        claims = "".join(f"{one.name} solved 2026-01-01\n" for one in EXERCISES.values())
        self.room.add("bob", starters("1.2") | {"progress.txt": claims})
        self.room.add("ada", solutions("1.2", "2.3"))
        before = snapshot(self.room.folder)
        done = self.room.grade("--exercises", "1.2,2.3", "-o", "out.CSV", "-o", "out.xml")
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertRegex(done.stdout, r"ada +2/2  passed\n +Same as the book's code: 2\.3\.\n"
                                      r"bob +0/2  failed\n")
        self.assertEqual(statuses(self.room.students()["bob"]),
                         {"exercise 1.2": "failed", "exercise 2.3": "missing"})
        self.assertIn(b'"ada","passed",2,2,', (self.room.top / "out.CSV").read_bytes())
        self.assertEqual(ElementTree.parse(self.room.top / "out.xml").getroot().get("tests"), "4")
        self.assertEqual(snapshot(self.room.folder), before)
        self.assertEqual(os.listdir(self.room.work), [])

    def test_full_marks_exit_with_0_and_the_default_report_replaces_nothing(self):
        self.room.add("ada", ANSWERS)
        self.room.add(".", {"roster.csv": "ada"})
        (self.room.top / "grades.csv").write_bytes(b"edited by hand")
        self.assertEqual(self.room.run(self.room.folder, "--exercises", "1.2").returncode, 0)
        self.assertEqual((self.room.top / "grades.csv").read_bytes(), b"edited by hand")
        self.assertIn(b'"ada"', (self.room.top / "grades-2.csv").read_bytes())

    def test_a_grader_failure_exits_with_4_and_gives_no_points(self):
        self.room.add("ada", ANSWERS)
        done = self.room.grade("--exercises", "1.2", RAFT_PROGRAM=str(self.room.top / "absent"))
        self.assertEqual(done.returncode, 4)
        ada = self.room.students()["ada"]
        self.assertEqual((ada["status"], ada["points"]), ("grader-error", None))

    def test_a_scenario_that_takes_too_long_is_the_students_failure(self):
        self.room.add("ada", solutions("2.8", "6.2"))
        done = self.room.grade("--exercises", "2.8,6.2",
                               RAFT_PROGRAM=self.fake_simulator("kill -XCPU $$"))
        self.assertEqual(done.returncode, 1)
        self.assertEqual(statuses(self.room.students()["ada"]),
                         {"exercise 2.8": "timeout", "exercise 6.2": "timeout"})

    def test_wrong_arguments_are_rejected_before_anything_runs(self):
        ada = self.room.add("ada", ANSWERS)
        archive = self.room.add_zip("bob.zip", ANSWERS)
        for arguments, message in (
                ([self.room.top / "absent"], "is not a folder"), ([ada], "single submission"),
                ([archive], "unpack it first"),
                *(([self.room.folder, *rest], message) for rest, message in (
                    (["--levels", "25"], "from 1 to 24"), (["-j", "0"], "whole number"),
                    (["-o", "x.txt"], "cannot tell the format"),
                    (["-o", self.room.top / "absent/x.csv"], "cannot write"),
                    (["-o", self.room.work, "--format", "csv"], "not a regular file"),
                    (["-o", archive, "--format", "csv"], "would change a submission"),
                    (["-o", ada / "x.csv"], "would change a submission")))):
            with self.assertRaisesRegex(options.UsageError, message):
                options.parse([*map(str, arguments)])
        done = self.room.run(self.room.work)
        self.assertEqual(done.returncode, 2)
        self.assertIn("has no submissions", done.stderr)

    def test_help_fits_80_columns(self):
        self.assertLessEqual(max(map(len, options.HELP.splitlines())), 80)

    def interrupt(self):
        """Presses Ctrl-C after ada is graded, while bob's program runs."""
        self.room.add("ada", ANSWERS)
        self.room.add("bob", ANSWERS | {"own-raft/run.sh": "setsid sleep 600 & >started; wait"})
        # Background jobs inherit an ignored SIGINT, which the grader would respect.
        signal.signal(signal.SIGINT, signal.default_int_handler)
        with self.room.start(self.room.folder, "--exercises", "1.2", "--levels", "1", "-j", "1",
                             "--command", "sh run.sh", "-o", "out.json") as grader:
            while grader.poll() is None and not glob.glob(f"{self.room.work}/*/*/my/*/started"):
                time.sleep(0.05)
            grader.send_signal(signal.SIGINT)
            _, errors = grader.communicate()
        self.assertEqual(grader.returncode, 130, errors)
        return errors

    def test_ctrl_c_stops_everything_and_keeps_finished_results(self):
        self.interrupt()
        self.assertFalse(self.room.report()["complete"])
        students = self.room.students()
        self.assertEqual((students["ada"]["points"], students["bob"]["points"]), (1, None))
        self.assertEqual(result_of(students["bob"], "exercise 1.2")["status"], "not-graded")
        self.assertEqual(processes_in(self.room.work), [])
        self.assertEqual(os.listdir(self.room.work), [])

    def test_ctrl_c_replaces_no_file(self):
        earlier = [self.room.top / name for name in ("out.json", "out.partial.json")]
        for file in earlier:
            file.write_bytes(b"earlier")
            file.chmod(0o600)
        self.assertIn("did not replace out.json", self.interrupt())
        self.assertEqual([file.read_bytes() for file in earlier], [b"earlier"] * 2)
        partial = self.room.top / "out.partial-2.json"
        self.assertEqual(json.loads(partial.read_bytes())["students"][0]["points"], 1)
        self.assertEqual(stat.S_IMODE(partial.stat().st_mode), 0o600)

    def test_a_grader_failure_does_not_replace_a_report(self):
        self.room.add("ada", ANSWERS)
        self.room.grade("--exercises", "1.2")
        done = self.room.grade("--exercises", "1.2", RAFT_PROGRAM=self.fake_simulator("exit 9"))
        self.assertEqual((done.returncode, self.room.students()["ada"]["points"]), (4, 1))
        self.assertIn("Wrote out.partial.json", done.stderr)

    def test_the_periodic_save_has_its_own_file_until_the_run_ends(self):
        self.room.add("ada", ANSWERS)
        self.room.add("bob", ANSWERS)
        report, partial = self.room.top / "out.json", self.room.top / "out.partial.json"
        report.write_bytes(b"earlier")
        run = grading.GradingRun(options.parse([
            str(self.room.folder), "--exercises", "1.2", "-j", "1", "-o", str(report), *OPT_OUT]))
        run.sandboxes = run.create_sandboxes()
        with mock.patch("grading.SAVE_INTERVAL_SECONDS", -1), mock.patch("console.log"):
            run.check(self.room.work)
        self.assertEqual((report.read_bytes(), partial.exists()), (b"earlier", True))
        run.save(reports.ReportWriter.finish)
        self.assertEqual((self.room.report()["complete"], partial.exists()), (True, False))


if __name__ == "__main__":
    unittest.main()
