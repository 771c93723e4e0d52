#!/usr/bin/python3
"""The exercises of the kind "reproduce": their checker, and the commands in their statements."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from small_house import ROOT, House

sys.path.insert(0, str(ROOT / "exercises/tutor"))

import builds  # noqa: E402
from buggy_program import write_buggy_program  # noqa: E402
from exercise import all_exercises  # noqa: E402
from verdict import ask_the_judge  # noqa: E402

EXERCISES = {one.label: one for one in all_exercises() if one.kind == "reproduce"}
SOLUTIONS = {label: one.solved_text() for label, one in EXERCISES.items()}
UNHARMED = "No client gets a wrong response"


def run(*command, env=None):
    return subprocess.run(command, cwd=ROOT, env=env, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, encoding="utf-8")


class Tutor(unittest.TestCase):
    def test_only_the_scenario_counts_and_the_students_edits_are_kept(self):
        exercise, house = EXERCISES["4g"], House()
        self.addCleanup(house.close)
        for name in ("code", "build"):
            (house.root / name).symlink_to(ROOT / name)
        shutil.copytree(exercise.folder, house.root / "exercises" / exercise.name)
        env = {name: value for name, value in os.environ.items() if name != "RAFT_PROGRAM"}
        env["RAFT_LEARN"] = str(ROOT / "learn")
        check = (sys.executable, "-B", house.main, "run", "4g")
        self.assertIn(UNHARMED, run(*check, env=env).stdout)

        folder = house.mine(exercise.name)
        fixed = (ROOT / "code/plain/safety/raft.h").read_bytes()
        self.assertNotIn(fixed, (folder / "raft.h").read_bytes())
        (folder / "raft.h").write_bytes(fixed)
        shutil.copyfile(exercise.solution, folder / exercise.file)
        done = run(*check, env=env)
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertEqual((folder / "raft.h").read_bytes(), fixed)


class CheckerTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        for exercise in EXERCISES.values():
            builds.build_checker(exercise.checker)

    def assert_accepted(self, label, text):
        verdict = ask_the_judge(EXERCISES[label], text, "task.raft")
        self.assertTrue(verdict["solved"], verdict)

    def assert_rejected(self, label, text, reason):
        verdict = ask_the_judge(EXERCISES[label], text, "task.raft")
        self.assertFalse(verdict["solved"], text)
        self.assertRegex(verdict["remarks"][0]["says"], reason)


class Answers(CheckerTest):
    def test_each_forbidden_statement_spoils_a_solution(self):
        for line, reason in {
            "clients 1": "random requests",
            "sometimes 50% heal": "to chance",
            "try crash any": "a server at random",
            "call A follower": "a server at random",
            "network loss 1%": "at random",
            "network duplicate 1% for S1->S2": "at random",
            "network delay 1..9ms": "at random",
            "disk tears": "is random",
            "disk S1 rots": "is random",
            "disk delay 1..2ms": "is random",
            "disk lies": "'lies' is not allowed",
            "try forge S1->S2 RequestVote": "'forge' is not allowed",
            "try propose leader x=1": "has no client",
            "agree x=1": "has no client",
            'request Eve S1 "open session"': "doesn't know this command",
            "request Eve S1 x=nothing": "another value",
        }.items():
            for label, text in SOLUTIONS.items():
                with self.subTest(line=line, exercise=label):
                    number = text.count("\n") + 1
                    self.assert_rejected(label, text + line, f"^Line {number}: .*{reason}")

    def test_the_setup_and_loops_hide_nothing(self):
        text = SOLUTIONS["4g"]
        for wrong, reason in (
            ("\ufeffdisk lies\n" + text, "Line 1: 'lies'"),
            ("network loss 1%\n" + text, "Line 1: .*at random"),
            (text + "repeat 2 as n\nnetwork loss $n%\nend", "at random"),
            (text + "call A S1\nsometimes 50% isolate A", "to chance"),
            (text + "repeat 40\nheal\nend", "the limit is 40"),
            (text + "run 600s", "simulated minutes"),
            (text + "delivr", "syntax error"),
            (text.replace("plain-safety", "plain-safety without persist-log"), "no rule disabled"),
            (text.replace("plain-safety", "raft"), "Write 'node plain-safety'"),
            ("", "needs the line 'node plain-safety'"),
        ):
            with self.subTest(reason):
                self.assert_rejected("4g", wrong, reason)

    def test_a_harmless_difference_earns_nothing(self):
        start = EXERCISES["10g"].text("start.raft")
        self.assert_rejected("10g", start + "\ndeliver TimeoutNow\nexpect role S2 = candidate",
                             UNHARMED + ".*behave differently")

    def test_a_violation_that_no_client_sees_earns_nothing(self):
        for label, text in SOLUTIONS.items():
            with self.subTest(label):
                self.assert_rejected(label, text.rpartition("request")[0],
                                     UNHARMED + ".*triggered the bug")

    def test_the_expectation_must_follow_the_wrong_response(self):
        for label, text in SOLUTIONS.items():
            without = text.replace("expect linearizable", "")
            too_early = without.replace("\nrequest", "\nexpect linearizable\nrequest", 1)
            for wrong in (without, too_early):
                self.assert_rejected(label, wrong, "End the scenario with 'expect linearizable'")

    def test_it_must_pass_on_the_books_program(self):
        for line in ("expect not linearizable", "heartbeat S2"):
            self.assert_rejected("10g", SOLUTIONS["10g"] + line, "must pass on the book's")

    def test_a_lucky_seed_earns_nothing(self):
        text = SOLUTIONS["8e"].replace("timeout S3", "crash S1\nrun until leader")
        self.assert_rejected("8e", text, "but not with seed")

    def test_unusual_solutions(self):
        for label, text in SOLUTIONS.items():
            for old, new in (
                ("invariants off", "seed 99\nliveness on\nnetwork delay 3ms loss 0%"),
                ("expect linearizable", 'expect linearizable within 9000 steps\n'
                                        'note "clients forge any"\ntry restart S1'),
                ("request Ada S1", "call Old leader\nrequest Ada Old"),
                ('"book 7A Ada"', "7A=any"),
                ("\n", "  # sometimes\r\n"),
            ):
                with self.subTest(exercise=label, new=new):
                    self.assertIn(old, text)
                    self.assert_accepted(label, text.replace(old, new))
        self.assert_accepted("4g", SOLUTIONS["4g"].replace("servers 3", "servers 7"))

    def test_two_leaders_are_another_way_to_sell_a_seat_twice(self):
        self.assert_accepted("10g", EXERCISES["10g"].text("start.raft") + """
            deliver TimeoutNow
            timeout S3
            deliver all among S1 S3
            request Ada S3 "book 7A Ada"
            deliver all among S1 S3
            request Bob S2 "book 7A Bob"
            deliver all among S1 S2
            expect linearizable""")


class Statements(CheckerTest):
    def test_the_commands_find_a_failure_that_earns_nothing_unedited(self):
        for label, exercise in EXERCISES.items():
            with self.subTest(label), tempfile.TemporaryDirectory() as my:
                folder = Path(my, exercise.name)
                write_buggy_program(exercise, folder)
                page = exercise.goal().replace("\\\n", "")
                *searches, test = ([word.replace("my/", f"{my}/") for word in line.split()]
                                   for line in re.findall(r"(?m)^\./learn .*", page))
                for command in searches:
                    save = ["--output", folder / "found.raft"] if "explore" in command else []
                    self.assertIn(" is violated", run(*command, *save).stdout)
                self.assertTrue(Path(my, "replay.html").exists())
                [found] = folder.glob("*.raft")
                output = found.read_text(encoding="utf-8")
                self.assert_rejected(label, output, "^Line |must pass on the book's")
                self.assert_rejected(label, re.sub(r"(?m)^expect .*", "", output),
                                     f"^Line |{UNHARMED}")
                shutil.copyfile(exercise.solution, folder / exercise.file)
                self.assertIn("found: not linearizable", run(*test).stdout)


class Verify(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        write_buggy_program(EXERCISES["4g"], self.folder)

    def verify(self, header):
        (self.folder / "raft.h").write_text(header, encoding="utf-8")
        return run(ROOT / "code/tools/verify/run", "4", self.folder).stdout

    def test_it_names_a_bug_only_in_the_readers_own_program(self):
        debugging = next(one for one in all_exercises() if one.label == "4e").starter_text()
        for header in ((self.folder / "raft.h").read_text(encoding="utf-8"), debugging):
            output = self.verify(header)
            self.assertIn("./learn exercise run 04-safety/", output)
            self.assertNotRegex(output, r"Reread|Compare|Expected|raft\.h")
        self.assertIn("start_election", self.verify(debugging.partition("\n")[2]))


if __name__ == "__main__":
    unittest.main()
