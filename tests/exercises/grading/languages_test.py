#!/usr/bin/python3
"""How `./learn grade` finds each student's language, and what it does with --build."""

import csv
import json
import os
import shutil
import unittest
from xml.etree import ElementTree

from classroom import OWN_RAFT, ROOT, Classroom, inside, processes_in, result_of, statuses
from layouts_test import HEADER, LEVEL_OPTIONS, MY, LayoutTest, zipped

import options
import reports

STARTERS = ROOT / "exercises/own-raft/starter"
ELECTION = (ROOT / "tests/exercises/own_raft_pipe/election.py").read_bytes()
CODE = b"reply.wakeAt = 1"
CPP_STARTER = {OWN_RAFT: (STARTERS / "own_raft.h").read_bytes()}
RUST = {"Cargo.toml": b"[package]", "src/main.rs": b"fn main() {}"}


def export(source):
    return json.dumps({"raft-exercises": 1, "exercises": {}, "ownRaft": {"raft.js": source}})


class Detection(LayoutTest):
    def assert_raft(self, files, name):
        return self.assert_work(files, {f"own-raft/{name}": CODE}, LEVEL_OPTIONS)

    def test_renamed_files_in_each_language(self):
        for suffix in (".js", ".py", ".go"):
            files = {f"{number}/{name}{suffix}": CODE for number, name in enumerate(
                ("my/own-raft/raft", "raft", "raft (1)", "raft(2)", "Raft-3", "HW_ada_raft"))}
            files |= {f"6/raft{suffix}.txt": CODE, f"7_8_9_raft-1{suffix}": CODE}
            with self.subTest(suffix):
                self.assert_class(files, [*"0123456", "7 (8)"], {f"own-raft/raft{suffix}": CODE},
                                  LEVEL_OPTIONS)

    def test_a_progress_file_has_the_raft(self):
        self.assert_raft({"raft-exercises (1).json": export(CODE.decode())}, "raft.js")
        self.assert_problem({"a.json": export("")}, "no answers and no Raft", LEVEL_OPTIONS)
        self.assert_problem({"a.json": export(7)}, "not a progress file", LEVEL_OPTIONS)

    def test_go_gets_each_file_once(self):
        files = {"ada_1_7_raft.go": b"old", "ada_1_8_raft-1.go": CODE, "ada_1_9_log-1.go": b"log"}
        row = self.read(files, LEVEL_OPTIONS)["ada (1)"]
        self.assertEqual(row.files, {"own-raft/raft.go": CODE, "own-raft/log.go": b"log"})
        for files in ({"raft.go": b"old", "raft (1).go": CODE}, {"main.go": CODE}):
            self.assertEqual(self.assert_raft(files, "raft.go").files, {"own-raft/raft.go": CODE})

    def test_java_gets_each_file_once_and_needs_the_class_raft(self):
        java = b"public class Raft { long wakeAt; }"
        for files in ({"my/own-raft/Raft.java": java}, {"raft.java": java}, {"Raft.java.txt": java},
                      {"Raft.java": b"old", "Raft (1).java": java}, {"HW_ada.java": java},
                      {"my/own-raft/Raft.java": java, "my/own-raft/Raft (1).java": java}):
            row = self.assert_work(files, {"own-raft/Raft.java": java}, LEVEL_OPTIONS)
            self.assertEqual(row.files, {"own-raft/Raft.java": java})
        files = {"ada_1_7_Raft.java": b"old", "ada_1_8_Raft-1.java": java,
                 "ada_1_9_Log-1.java": b"x"}
        self.assertEqual(self.read(files, LEVEL_OPTIONS)["ada (1)"].files,
                         {"own-raft/Raft.java": java, "own-raft/Log.java": b"x"})
        self.assert_problem({"Main.java": java.replace(b"Raft", b"Main")}, "--command and --build",
                            LEVEL_OPTIONS)

    def test_an_edited_file_counts_and_the_tutors_command_breaks_a_tie(self):
        python, cpp = {"own-raft/raft.py": CODE}, {OWN_RAFT: HEADER}
        self.assertEqual(self.assert_raft(CPP_STARTER | python, "raft.py").notes, "")
        self.assertIn("Graded the own_raft.h and ignored own-raft/raft.py",
                      self.assert_raft(cpp | python, "raft.py").notes)
        for command, name in (("python3 raft.py", "raft.py"),
                              ("build/raft\r\n\r\n--build go build -o build/raft *.go", "raft.go")):
            files = cpp | python | {"own-raft/raft.go": CODE, "own-raft/command.txt": command}
            self.assertIn(f"Graded the {name} and ignored", self.assert_raft(files, name).notes)
        self.assert_problem(python | {"own-raft/raft.js": CODE}, "several languages", LEVEL_OPTIONS)

    def test_any_other_submission_is_told_about_the_options(self):
        rows = self.read(
            inside("loose", RUST) | inside("with starter", CPP_STARTER | inside("own-raft", RUST))
            | inside("two files", {"a.py": CODE, "b.py": CODE}) | {"unknown/raft.adb": "x"}
            | inside("no raft", MY) | {"a script/plot.py": "print(1)"}, LEVEL_OPTIONS)
        self.assertEqual(len(rows), 6)
        for name, row in rows.items():
            self.assertEqual(row.statuses, ["missing" if name == "no raft" else "malformed"])
            self.assertIn("--command and --build", reports.details(row.grade), name)

    def test_a_build_names_the_submitted_file_and_cargos_output_is_left_out(self):
        built = {"target/CACHEDIR.TAG": "", "target/release/raft": "old"}
        for build, command, files in (("true --release", "target/release/raft", RUST),
                                      ("true --outFile a.js a.ts", "cat a.js", {"a.ts": b"x"})):
            row = self.assert_work({"a.zip": zipped(inside("hw", files | built))}, {}, (
                *LEVEL_OPTIONS, "--build", build, "--command", command))
            self.assertEqual(row.files, inside("own-raft", files))


class Runs(unittest.TestCase):
    def setUp(self):
        self.room = Classroom(self.addCleanup)

    def statuses(self):
        return {name: set(statuses(one).values()) for name, one in self.room.students().items()}

    @unittest.skipUnless(shutil.which("node"), "needs Node.js")
    def test_both_exports_of_the_browser_are_graded_beside_python(self):
        starter = (STARTERS / "raft.js").read_text(encoding="utf-8")
        self.room.add(".", {"ada/raft (1).js": starter, "bo.json": export(starter),
                            "cy/raft.py": ELECTION})
        self.room.grade("--levels", "1", "--jobs", "1")
        self.assertEqual(self.statuses(), {"ada": {"failed"}, "bo": {"failed"}, "cy": {"passed"}})
        self.assertIn("leader S1", result_of(self.room.students()["bo"], "level 1")["message"])

    def test_a_missing_compiler_costs_no_points(self):
        self.room.add(".", {"ada/raft.go": CODE, "bo/Raft.java": CODE})
        done = self.room.grade("--levels", "1", PATH=str(self.room.work))
        self.assertEqual((done.returncode, self.room.students()["ada"]["points"]), (4, None))
        self.assertIn("golang-go", done.stdout)
        java = self.room.students()["bo"]
        self.assertIsNone(java["points"])
        self.assertIn("default-jdk-headless", result_of(java, "level 1")["message"])

    def test_builds_that_succeed_fail_and_exceed_a_limit(self):
        room = self.room
        for student, script in {
                "builds": "mkdir only-once && cp source.py raft.py",
                "fails": "echo 'warning: unused'; echo 'error[E1]: no such name' >&2; exit 1",
                "loops": "while :; do (i=0; while [ $i -lt 9999 ]; do i=$((i+1)); done); done",
                "grows": "python3 -c 'import time; x = b\"x\" * 300_000_000; time.sleep(600)'",
        }.items():
            room.add(student, {"build.sh": script, "source.py": ELECTION})
        room.grade("--levels", "1,2", "--build", "sh build.sh", "--command", "python3 raft.py",
                   "--build-time-limit", "2", "--compile-memory-limit", "256",
                   "-o", "out.csv", "-o", "out.xml")
        self.assertEqual(self.statuses(), {"builds": {"passed"}, "fails": {"compile-error"},
                                           "loops": {"compile-limit"}, "grows": {"compile-limit"}})
        with (room.top / "out.csv").open(encoding="utf-8-sig") as file:
            table = {row["student"]: row["details"] for row in csv.DictReader(file)}
        suites = ElementTree.parse(room.top / "out.xml")
        for student, pattern in (("fails", r"^Compile error:\s+error\[E1\]: no such name$"),
                                 ("loops", "timed out after 2 s.*--build-time-limit"),
                                 ("grows", "256 MB.*--compile-memory-limit")):
            self.assertRegex(table[student], pattern)
            self.assertRegex(result_of(room.students()[student], "level 2")["message"], pattern)
            self.assertRegex(suites.findtext(f"*[@name='{student}']/testcase/failure"), pattern)
        self.assertEqual((processes_in(room.work), os.listdir(room.work)), ([], []))

    def test_the_teachers_mistakes_are_not_the_students(self):
        for arguments, message in (
                (["--build", "make"], "also needs the command"),
                (["--command", "./raft", "--build", "no-such-cc a.c"], "no-such-cc was not found")):
            with self.assertRaisesRegex(options.UsageError, message):
                options.parse([str(self.room.folder), *arguments])


if __name__ == "__main__":
    unittest.main()
