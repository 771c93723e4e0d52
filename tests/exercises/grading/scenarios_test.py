#!/usr/bin/python3
"""A teacher's private scenarios, and the notes on a student's own Raft."""

import csv
import os
import re
import unittest

from classroom import ROOT, Classroom, processes_in, snapshot, solutions

import options

RAFT = (ROOT / "tests/exercises/python/raft.py").read_text(encoding="utf-8")
STARTER = (ROOT / "exercises/own-raft/starter/raft.py").read_text(encoding="utf-8")
SECRET = 'title "SECRET"\nservers 1\nnote "SECRET"\nagree SECRET=1 within 1s\n'
MANUAL = (ROOT / "docs/teaching.md").read_text(encoding="utf-8")
REJOIN = re.search(r"(?s)`exam/rejoin.raft`:\s*```text\n(.*?)```", MANUAL)[1]


def edited(old, new):
    assert RAFT.count(old) == 1, old
    return RAFT.replace(old, new)


def for_each_line(statement):
    return edited("in sys.stdin:\n", f"in sys.stdin:\n        {statement}\n")


class Exam(unittest.TestCase):
    def setUp(self):
        self.room = Classroom(self.addCleanup)
        self.exam = self.room.top / "exam"

    def write(self, name, text, encoding="utf-8"):
        (self.exam / name).parent.mkdir(parents=True, exist_ok=True)
        (self.exam / name).write_bytes(text.encode(encoding))

    def rows(self, *arguments):
        self.done = self.room.grade("-o", "out.csv", *arguments)
        self.assertIn(self.done.returncode, (0, 1), self.done.stderr)
        with (self.room.top / "out.csv").open(encoding="utf-8-sig") as file:
            return {row["student"]: row for row in csv.DictReader(file)}


class Quick(Exam):
    def test_a_scenario_adds_columns_and_stays_private(self):
        self.write("solo.raft", SECRET.replace("\n", "\r\n"), "utf-8-sig")
        self.room.add("copy", {"raft.py": "# My own work\n" + RAFT.replace("    ", "\t")})
        self.room.add("echo", {"raft.py": for_each_line("assert 'SECRET' not in line, line")})
        for student in ("copy", "echo", "absent"):
            self.room.add(student, solutions("1.2"))
        before = snapshot(self.room.folder)
        plain = self.rows("--exercises", "1a")
        rows = self.rows("--exercises", "1a", "--scenarios", "exam", "-o", "out.xml")
        self.assertEqual([*rows["copy"]], [*plain["copy"], "scenario solo", "scenarios passed",
                                           "scenarios not passed"])
        self.assertEqual({name: [*row.values()][-3:] for name, row in rows.items()},
                         {"copy": ["1", "1", ""], "echo": ["0", "0", "crashed: solo"],
                          "absent": ["0", "0", "missing: solo"]})
        self.assertEqual(self.done.returncode, 0)
        for column in plain["copy"].keys() - {"details"}:
            self.assertEqual(rows["echo"][column], plain["echo"][column])
        self.assertIn("Same as the book's code: own-raft.", rows["copy"]["details"])
        reports = [file.read_text(encoding="utf-8") for file in self.room.top.glob("out.*")]
        self.assertNotIn("SECRET", "".join([*reports, self.done.stdout, self.done.stderr]))
        self.assertEqual((snapshot(self.room.folder), os.listdir(self.room.work)), (before, []))

    def test_mistakes_on_the_command_line(self):
        self.write("a/one.raft", SECRET)
        self.write("b/one.raft", SECRET)
        self.write("empty/notes.txt", "")
        self.write("long/two.raft", "#" * 1_000_001)
        inside = self.room.add("exam", {"one.raft": SECRET})
        for arguments, message in (([self.exam], "would share a column"),
                                   ([self.exam / "empty"], "has no scenario"),
                                   ([self.exam / "none.raft"], "cannot read"),
                                   ([self.exam / "long"], "larger than 1,000,000 bytes"),
                                   ([inside], "among the submissions"),
                                   ([self.exam / "a", "--scenario-feedback"], "a JSON report")):
            with self.assertRaisesRegex(options.UsageError, message):
                options.parse([str(self.room.folder), "--scenarios", *map(str, arguments)])


class Class(Exam):
    def test_every_unusable_scenario_is_reported_before_any_student_runs(self):
        elected = "timeout S1\ndeliver all\npropose S1 x=1\ndeliver all\n"
        self.write("typo.raft", "servers 3\ntimeuot S1\n")
        self.write("false.raft", elected + "expect leader S2\n")
        self.write("lucky.raft", "run until leader\nexpect term leader = 1\n")
        self.write("eager.raft", elected + "expect commit S2 = 2\n")
        self.write("disk.raft", "node storage\nagree x=1\ncrash S2\ndisk S2 loses segments\n")
        self.write("idle.raft", "run 10ms\nexpect safe\n")
        self.room.add("ada", {"raft.py": f"open({str(self.room.top / 'ran')!r}, 'w')"})
        done = self.room.grade("--levels", "1", "--scenarios", "exam", "--no-sandbox")
        self.assertEqual(done.returncode, 2, done.stderr)
        for text in ("exam/typo.raft does not pass", "typo.raft:2:1",
                     "exam/false.raft does not pass",
                     "exam/lucky.raft passes with its own seed, but",
                     "exam/eager.raft passes on the book's Raft, but not on another",
                     "exam/disk.raft has statements that may be skipped",
                     "exam/idle.raft also passes on the empty starter"):
            self.assertIn(text, " ".join(done.stderr.split()))
        self.assertEqual({file.name for file in self.room.top.iterdir()},
                         {"exam", "the class", "work"})

    def test_several_languages_and_programs_that_hang(self):
        self.write("rejoin.raft", REJOIN)
        self.write("solo.raft", SECRET)
        self.write("snapshot.raft", "node compaction\nagree x=1\ncompact leader\nagree x=2\n")
        cpp = (ROOT / "tests/exercises/one_class.h").read_text(encoding="utf-8")
        self.room.add("cpp", {"own_raft.h": cpp + "using OwnRaft = raft::OneClass;\n"})
        self.room.add("broken", {"own_raft.h": "class OwnRaft {"})
        self.room.add("starter", {"raft.py": STARTER})
        self.room.add("hangs", {"raft.py": for_each_line("while 'SECRET' in line: pass")})
        rows = self.rows("--exercises", "1a", "--scenarios", "exam", "--scenario-feedback",
                         "--time-limit", "5")
        self.assertEqual({name: row["scenarios not passed"] for name, row in rows.items()},
                         {"cpp": "", "broken": "compile-error: rejoin, snapshot, solo",
                          "starter": "failed: rejoin, solo; missing: snapshot",
                          "hangs": "timeout: solo"})
        students = self.room.students()
        self.assertIn("SECRET", students["starter"]["scenarios"][2]["message"])
        self.assertEqual([students[name]["same_as_book"] for name in ("cpp", "starter")],
                         [["own-raft"], []])
        self.assertEqual(processes_in(self.room.work), [])

    def test_notes_tell_a_missed_convention_from_a_safety_violation(self):
        self.room.add("no no-op",
                      {"raft.py": edited('self.append({"term": self.current_term})', "")})
        self.room.add("unsafe",
                      {"raft.py": edited(" and self.log.term(n) == self.current_term", "")})
        self.room.add("starter", {"raft.py": STARTER})
        rows = self.rows("--levels", "4,5,8,12")
        self.assertRegex(rows["no no-op"]["details"],
                         r'One missed convention, "No-op entry", may explain \d+ lost points')
        self.assertRegex(rows["unsafe"]["details"], r'Violates safety: ".*" in level 12\.')
        self.assertEqual({name: (bool(one["safety_violations"]), bool(one["missed_conventions"]))
                          for name, one in self.room.students().items()},
                         {"no no-op": (False, True), "unsafe": (True, False),
                          "starter": (False, False)})


if __name__ == "__main__":
    unittest.main()
