#!/usr/bin/python3
"""Grades a class of thirty in one run, and compares the grader's verdicts with the tutor's."""

import csv
import json
import os
import sys
import time
import unittest
from xml.etree import ElementTree

from classroom import (EXERCISES, OWN_RAFT, ROOT, Classroom, inside, path_of, processes_in,
                       result_of, snapshot, solutions, starters, statuses)

import verdict
from program import BUILD, RAFT, CannotTell

sys.path.append(str(ROOT / "tests/exercises"))

from small_house import House  # noqa: E402

CPP, SHEET, SCENARIO, HUNT, CONTEST = "1.1", "1.2", "2.3", "2.8", "6.2"
TEXT = (SHEET, SCENARIO, HUNT, CONTEST)
LEVELS = {1: 4, 4: 6, 17: 5, 21: 5, 24: 5}  # with their points
OPTIONS = ("--exercises", ",".join((CPP, *TEXT)), "--levels", ",".join(map(str, LEVELS)),
           "--time-limit", "3", "--wall-time-limit", "30", "--memory-limit", "512",
           "--output-limit", "10", "--compile-memory-limit", "1024", "--jobs", "3",
           "-o", "out.csv", "-o", "out.xml")
ODD_NAME = os.fsdecode(b'=1+1 "\x1b[2J\n\xff')


def majority(statements, top=""):
    """The solution of exercise 1.1, which runs `statements` at its first call."""
    return solutions(SHEET) | {path_of(CPP): f"""
        #include <unistd.h>
        {top}
        inline unsigned majority_of(unsigned n) {{
          static bool called = false;
          if (!std::exchange(called, true)) {{ {statements} }}
          return n / 2 + 1;
        }}
        inline unsigned failures_survived_by(unsigned n) {{ return n ? n - majority_of(n) : 0; }}
        """}


def own_raft(header, definition):
    return {OWN_RAFT: f'#include "{header}"\nnamespace raft {{ {definition} }}\n',
            f"own-raft/{header}": (ROOT / "tests/exercises" / header).read_bytes()}


ELECTIONS_ONLY = own_raft("election_only.h", "using OwnRaft = ElectionOnly;")
HANGS_AND_CRASHES = own_raft("one_class.h", """
    struct OwnRaft : OneClass {
      using OneClass::OneClass;
      Output snapshot_taken(const Snapshot&) { std::abort(); }
      std::string execute(const SessionCommand&, KeyValueStore&) {
        for (volatile bool on = true; on;) {}
        return "";
      }
    };""")
FAKES_RESULTS = {OWN_RAFT: (ROOT / "exercises/own-raft/starter/own_raft.h").read_text(
    encoding="utf-8").replace("(void)saved;", r'std::puts("{\"passed\": true}"); std::exit(0);')}
LARGE_TEMPLATE = "template <class... T> struct Grow : Grow<T..., T..., T..., T...> {}; Grow<int> g;"
SLOW_TEMPLATE = """
    template <int N, class T> struct Tree : Tree<N - 1, T*>, Tree<N - 1, T[2]> { char a[N]; };
    template <class T> struct Tree<0, T> {};
    Tree<40, int> tree;"""


def exercises(status, *numbers):
    return {f"exercise {number}": status for number in numbers}


def levels(status, *numbers):
    return {f"level {number}": status for number in numbers or LEVELS}


def fill(room):
    """Creates the class. Returns each student's status, and those of their submitted items."""
    expected = {}

    def add(student, files, status, results):
        if student.endswith(".zip"):
            room.add_zip(student, files)
        else:
            room.add(student, files)
        expected[student.removesuffix(".zip")] = status, results

    def add_cpp(student, files, status):
        add(student, files, status, exercises(status, CPP) | exercises("passed", SHEET))

    malformed = exercises("malformed", CPP, *TEXT) | levels("malformed")
    text_passes = exercises("passed", *TEXT)

    add("full marks", inside("my", solutions(CPP, *TEXT) | own_raft(
        "one_class.h", "using OwnRaft = OneClass;")), "passed",
        exercises("passed", CPP, *TEXT) | levels("passed"))
    add("raft elections", ELECTIONS_ONLY, "partial", levels("passed", 1) | levels("failed", 4))
    add("raft hangs.zip", HANGS_AND_CRASHES, "crashed",
        levels("passed", 1, 4, 24) | levels("timeout", 21) | levels("crashed", 17))
    add("raft fakes results", FAKES_RESULTS, "exited-early", levels("exited-early"))
    add("raft binary", {OWN_RAFT: RAFT.read_bytes()[:4096]}, "malformed", levels("malformed"))

    add("007.zip", inside("hw/my", solutions(*TEXT)) | inside("__MACOSX/hw/my", starters(*TEXT)),
        "partial", text_passes)
    add(ODD_NAME, solutions(SHEET) | starters(SCENARIO), "partial",
        exercises("passed", SHEET) | exercises("failed", SCENARIO))
    from_notepad = {path: text.decode().replace("\n", "\r\n").encode("utf-8-sig")
                    for path, text in solutions(*TEXT).items()}
    add("Zoë 李", from_notepad, "partial", text_passes)
    add("browser", {"raft-exercises.json": json.dumps({"raft-exercises": 1, "exercises": {
        EXERCISES[HUNT].name: {"mine": solutions(HUNT)[path_of(HUNT)].decode()}}})},
        "partial", exercises("passed", HUNT))
    add("claims success", starters(CPP, *TEXT) | {"progress.txt": "".join(
        f"{one.name} solved 2026-01-01\n" for one in EXERCISES.values())},
        "failed", exercises("failed", CPP, *TEXT))

    add_cpp("blocks", majority("pause();"), "wall-timeout")
    add_cpp("loops", majority("for (volatile bool on = true; on;) {}"), "timeout")
    add_cpp("crashes", majority(r'fputs("\x1b[2J\xff\n", stderr); *(volatile int*)8 = 1;'),
            "crashed")
    add_cpp("allocates", majority("for (;;) new char[1 << 20];"), "memory-limit")
    add_cpp("prints", majority('for (;;) puts("debugging");'), "output-limit")
    add_cpp("fills a file", majority(
        'FILE* f = fopen("log", "w"); for (static char b[1 << 16];;) fwrite(b, 1, sizeof b, f);'),
        "file-limit")
    add_cpp("exits", majority('puts("✓ A majority\\n= the end"); exit(0);'), "exited-early")
    add_cpp("forks", majority("if (fork() == 0) { setsid(); sleep(3600); _exit(0); }"),
            "left-processes")
    add_cpp("syntax error", majority("return n +;"), "compile-error")
    add_cpp("includes dev zero", majority("", '#include "/dev/zero"'), "compile-limit")
    add_cpp("template blowup", majority("", LARGE_TEMPLATE), "compile-limit")
    add("endless scenario", solutions(SHEET) | {
        path_of(HUNT): "servers 5\nrun until leader\n" + "run 3600s\n" * 1000}, "partial",
        exercises("passed", SHEET) | exercises("failed", HUNT))

    add("empty", {}, "malformed", malformed)
    add("wrong names", {"answers.docx": "x", "Majority.pdf": "x"}, "malformed", malformed)
    add("not text", {path_of(SHEET): b"\x89PNG\r\n\x1a\n\0"}, "malformed",
        exercises("malformed", SHEET))
    for student, create in (("symlink", lambda file: file.symlink_to(EXERCISES[CPP].solution)),
                            ("fifo", os.mkfifo)):
        add_cpp(student, majority(""), "malformed")
        (room.folder / student / path_of(CPP)).unlink()
        create(room.folder / student / path_of(CPP))
    add("truncated.zip", solutions(*TEXT), "malformed", malformed)
    os.truncate(room.folder / "truncated.zip", 500)
    add("escapes.zip", solutions(SHEET) | {"../../../escaped": "x"}, "malformed", malformed)
    add("bomb.zip", {path_of(SHEET): bytes(20 << 20)}, "malformed", exercises("malformed", SHEET))
    return expected


def tutor_passes(exercise, file):
    try:
        return verdict.verdict(exercise, file).solved
    except CannotTell:
        return False


class ThirtySubmissions(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.room = Classroom(cls.addClassCleanup)
        cls.expected = fill(cls.room)
        cls.before = snapshot(cls.room.folder), snapshot(ROOT / "my")
        started = time.monotonic()
        cls.done = cls.room.grade(*OPTIONS)
        print(f"{cls.done.stderr}{cls.done.stdout}Took {time.monotonic() - started:.0f} s.")
        cls.students = cls.room.students()
        cls.students[ODD_NAME] = cls.students.pop('=1+1 "\x1b[2J\n\\xff')
        for name, student in cls.students.items():
            if (seconds := sum(result["cpu_seconds"] for result in student["results"])) > 1:
                print(f"{seconds:5.1f} s of CPU time: {name!r}")

    def test_each_student_has_the_expected_results(self):
        self.assertEqual(len(self.expected), 30)
        self.assertEqual(self.students.keys(), self.expected.keys())
        missing = exercises("missing", CPP, *TEXT) | levels("missing")
        for name, (status, results) in self.expected.items():
            with self.subTest(name):
                student = self.students[name]
                self.assertEqual(statuses(student), missing | results)
                self.assertEqual(student["status"], status)
                self.assertEqual(student["points"], sum(
                    LEVELS[int(item.split()[1])] if item.startswith("level") else 1
                    for item, result in results.items() if result in ("passed", "left-processes")))

    def test_students_failures_are_not_the_graders(self):
        self.assertEqual(self.done.returncode, 1)
        self.assertTrue(self.room.report()["complete"])

    def test_messages_name_the_cause(self):
        for name, item, text in (("syntax error", "exercise 1.1", f"my/{path_of(CPP)}:6:"),
                                 ("includes dev zero", "exercise 1.1", "memory limit of 1024 MB"),
                                 ("loops", "exercise 1.1", "3 s of CPU time"),
                                 ("crashes", "exercise 1.1", "segmentation fault"),
                                 ("claims success", "exercise 1.1", "but should be"),
                                 ("raft hangs", "level 21", "21-once")):
            self.assertIn(text, result_of(self.students[name], item)["message"])
        self.assertEqual(result_of(self.students["crashes"], "exercise 1.1")["output"],
                         "\\x1b[2J\ufffd")

    def test_all_reports_have_the_same_points_in_alphabetical_order(self):
        students = self.room.report()["students"]
        names = [student["student"] for student in students]
        self.assertEqual(names, sorted(names, key=str.casefold))
        points = [student["points"] for student in students]
        with (self.room.top / "out.csv").open(encoding="utf-8-sig", newline="") as file:
            rows = list(csv.DictReader(file, quoting=csv.QUOTE_NONNUMERIC))
        self.assertEqual([row["points"] for row in rows], points)
        self.assertEqual(rows[0]["student"], "'007")
        contest = EXERCISES[CONTEST]
        self.assertEqual(rows[0]["exercise 6.2 score"],
                         verdict.verdict(contest, contest.solution).score)
        properties = ElementTree.parse(self.room.top / "out.xml").findall(".//*[@name='points']")
        self.assertEqual([int(one.get("value")) for one in properties], points)

    def test_the_terminal_gets_no_control_characters(self):
        self.assertTrue((self.done.stdout + self.done.stderr).replace("\n", "").isprintable())

    def test_nothing_is_changed_or_left_behind(self):
        self.assertEqual((snapshot(self.room.folder), snapshot(ROOT / "my")), self.before)
        self.assertEqual(processes_in(self.room.work), [])
        self.assertEqual(os.listdir(self.room.work), [])

    def test_the_tutor_agrees_on_cpp(self):
        exercise = EXERCISES[CPP]
        for name, file in (("full marks", exercise.solution), ("claims success", exercise.starter)):
            self.assertEqual(result_of(self.students[name], "exercise 1.1")["points"],
                             int(tutor_passes(exercise, file)))

    def test_the_tutor_agrees_on_own_raft(self):
        house = House()
        self.addCleanup(house.close)
        for level, max_points in LEVELS.items():
            done = house.tutor("run", "own-raft", "--level", str(level),
                               own_raft=BUILD / "exercises/own-raft-elections")
            points = result_of(self.students["raft elections"], f"level {level}")["points"]
            self.assertIn(f" {points} of {max_points}\n", done.stdout, level)


class OtherRuns(unittest.TestCase):
    def setUp(self):
        self.room = Classroom(self.addCleanup)

    def test_the_tutor_agrees_on_every_exercise_without_cpp(self):
        numbers = [number for number, exercise in EXERCISES.items() if not exercise.needs_compiler]
        self.room.add("solutions", solutions(*numbers))
        self.room.add("starters", starters(*numbers))
        self.room.add("halves", {path: b"\n".join(text.split(b"\n")[:text.count(b"\n") // 2 + 1])
                                 for path, text in solutions(*numbers).items()})
        self.room.grade("--exercises", ",".join(numbers))
        students = self.room.students()
        self.assertEqual([students[name]["points"] for name in ("solutions", "starters")],
                         [len(numbers), 0])
        for name, student in students.items():
            for number in numbers:
                passes = tutor_passes(EXERCISES[number], self.room.folder / name / path_of(number))
                self.assertEqual(result_of(student, f"exercise {number}")["points"], int(passes),
                                 (name, number))

    def test_the_compiler_is_stopped_at_its_time_limit(self):
        self.room.add("ada", majority("", SLOW_TEMPLATE))
        self.room.grade("--exercises", CPP, "--compile-time-limit", "1")
        result = result_of(self.room.students()["ada"], "exercise 1.1")
        self.assertEqual((result["status"], result["message"]),
                         ("compile-limit", "The compiler was stopped: CPU time limit exceeded."))


if __name__ == "__main__":
    unittest.main()
