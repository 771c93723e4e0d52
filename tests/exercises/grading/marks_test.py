#!/usr/bin/python3
"""Partial credit, weights, and the reasons that reports give for lost points."""

import csv
import re
import tomllib
import unittest
from pathlib import Path

from classroom import EXERCISES, Classroom, path_of, result_of, starters

import options


def edited(number, old, new):
    text = EXERCISES[number].solved_text()
    assert old in text, old
    return {path_of(number): text.replace(old, new)}


def cut_short(number, at, ending=""):
    text = EXERCISES[number].solved_text()
    return {path_of(number): text[:text.index(at)] + ending}


class Marking(unittest.TestCase):
    def setUp(self):
        self.room = Classroom(self.addCleanup)

    def rows(self, *arguments):
        self.done = self.room.grade("-o", "out.csv", *arguments)
        self.assertIn(self.done.returncode, (0, 1), self.done.stderr)
        with (self.room.top / "out.csv").open(encoding="utf-8-sig") as file:
            return {row["student"]: row for row in csv.DictReader(file)}

    def parse(self, *arguments):
        return options.parse([str(self.room.folder), *arguments])


class Text(Marking):
    def test_each_zero_has_its_reason(self):
        self.room.add("ada", edited("13.6", "= 150", "= 15") | starters("2.4")
                      | edited("2.3", "timeout", "timeuot") | {path_of("1.2"): "S1 S2\nx=1\n"}
                      | edited("2.12", "timeout", "restart"))
        ada = self.rows("--exercises", "1a,2a-2d,13a")["ada"]
        self.assertEqual((ada["points"], ada["status"], ada["problems"]), ("0", "failed", ""))
        self.assertIn("Wrong: 2d, 13a (5 of 6 answers passed). Unreadable: 1a (0 of 5 answers "
                      "passed), 2b. Unchanged: 2c. Missing: 2a.", ada["details"])
        self.assertEqual(result_of(self.room.students()["ada"], "exercise 2b")["reason"],
                         "unreadable")

    def test_right_answers_earn_their_share_of_the_weight(self):
        self.room.add("ada", edited("13.6", "= 150", "= 15") | edited("4.4", "= S5", "="))
        ada = self.rows("--exercises", "4c,13a", "--partial-credit", "--weights", "4c=5")["ada"]
        self.assertEqual([ada[name] for name in ("exercise 4c", "exercise 13a", "points",
                                                 "max points", "status")],
                         ["4", "0.83", "4.83", "6", "partial"])

    def test_a_scenario_earns_credit_only_beyond_its_starter(self):
        numbers = [number for number, one in EXERCISES.items() if one.kind == "scenario"]
        self.room.add("idle", {path: text + b"# later\n"
                               for path, text in starters(*numbers).items()})
        self.room.add("close", {path_of("2.4"): EXERCISES["2.4"].solved_text()
                                + "expect S1 term = 99\n"})
        rows = self.rows("--exercises", ",".join(numbers), "--partial-credit")
        self.assertEqual(rows["idle"]["points"], "0")
        self.assertTrue(0 < float(rows["close"]["points"]) < 1, rows["close"])

    def test_labels_may_be_in_capitals(self):
        self.assertEqual(self.parse("--exercises", "1A-1B", "--weights", "1A=2.5").weights["1.2"],
                         2.5)

    def test_encodings_remarks_and_copied_scenarios(self):
        sheet = "# Zoë Müller\n" + EXERCISES["1.2"].solved_text()
        self.room.add("zoe", {path_of("1.2"): sheet.encode("cp1252"),
                              path_of("2.3"): EXERCISES["2.3"].solved_text().encode("utf-8-sig")}
                      | edited("2.1", "win = 1", "win = 1, as 3 are a majority"))
        zoe = self.rows("--exercises", "1a,2a,2b")["zoe"]
        self.assertEqual(zoe["points"], "2")
        self.assertIn("Unreadable: 2a (5 of 6 answers passed).", zoe["details"])
        self.assertIn("Same as the book's code: 2b.", zoe["details"])

    def test_reaching_the_goal_earns_more_than_missing_it(self):
        runs = tomllib.loads(Path(__file__).with_name("progress.toml").read_text(encoding="utf-8"))
        path = {one.label: one for one in EXERCISES.values() if one.step and one.kind == "scenario"}
        self.assertEqual(set(runs), set(path))
        for label, exercise in path.items():
            setup = re.findall(r"(?m)^(?:servers|node|batch) .*\n", exercise.starter_text())
            for student, steps in runs[label].items():
                text = "".join(setup) + steps.replace("; ", "\n")
                self.room.add(student, {path_of(exercise.number): text})
        rows = self.rows("--exercises", ",".join(path), "--partial-credit")
        for label in path:
            points = [float(rows[student][f"exercise {label}"]) for student in runs[label]]
            self.assertEqual(points[0], 0, label)
            self.assertEqual(points, sorted(set(points)), label)

    def test_swapped_server_ids_cost_little(self):
        numbers = ["2.4", "3.2", "4.3", "4.18", "7.6", "10.4", "14.2"]
        for number in numbers:
            text = re.sub(r"\bS([13])\b", lambda server: f"S{4 - int(server[1])}",
                          EXERCISES[number].solved_text())
            self.room.add("swapped", {path_of(number): text})
        row = self.rows("--exercises", ",".join(numbers), "--partial-credit")["swapped"]
        for number in numbers:
            self.assertTrue(2 / 3 < float(row[f"exercise {number}"]) < 1, (number, row))

    def test_an_answer_in_another_form_is_unreadable_and_not_wrong(self):
        for student, number, old, new in (
                ("choice", "1.2", "primary = c", "primary = nothing"),
                ("servers", "1.5", "majority = none", "majority = both halves"),
                ("number", "1.5", "one = 3", "one = several"),
                ("wrong", "1.2", "primary = c", "primary = a")):
            self.room.add(student, edited(number, old, new))
        self.rows("--exercises", "1a,1c")
        self.assertEqual({name: {result["reason"] for result in student["results"]} - {"missing"}
                          for name, student in self.room.students().items()},
                         {"choice": {"unreadable"}, "servers": {"unreadable"},
                          "number": {"unreadable"}, "wrong": {"wrong"}})

    def test_a_hunt_suggests_an_expect_only_if_it_accepts_one(self):
        self.room.add("ada", cut_short("4.12", "deliver all\nexpect not", "deliver RequestVote")
                      | cut_short("4.13", "expect committed x=1"))
        self.rows("--exercises", "4.12,4.13")
        messages = [" ".join(result["message"].split())
                    for result in self.room.students()["ada"]["results"]]
        self.assertEqual(["continue the run" in message for message in messages], [True, True])
        self.assertEqual(["add an 'expect'" in message for message in messages], [True, False])

    def test_later_weights_override_earlier_ones(self):
        weights = self.parse("--weights", "minutes, 4=2", "--weights", "debug=0,4a = 2.5").weights
        self.assertEqual([weights[number] for number in ("1.1", "4.18", "4.16", "4.1")],
                         [5, 2, 0, 2.5])
        for text in ("", "4a", "4a=-1", "4a=nan", "4z=1", "debgu=1"):
            self.assertRaisesRegex(options.UsageError, "^--weights", self.parse, "--weights", text)


class Code(Marking):
    def test_passed_tests_earn_credit_and_the_books_code_is_noted(self):
        self.room.add("copy", {path: text.replace("\n", "\r\n").encode("utf-8-sig")
                               for path, text in edited("1.1", "  ", "\t").items()})
        self.room.add("idle", {path_of("1.1"): EXERCISES["1.1"].starter_text() + "// later\n"})
        self.room.add("close", edited("1.1", "voters == 0 ? 0 : ", ""))
        rows = self.rows("--exercises", "1.1", "--partial-credit")
        self.assertEqual((rows["copy"]["points"], rows["copy"]["details"]),
                         ("1", "Same as the book's code: 1.1."))
        self.assertEqual(rows["idle"]["points"], "0")
        self.assertTrue(0 < float(rows["close"]["points"]) < 1, rows["close"])
        self.assertNotIn("Same as", rows["close"]["details"])

    def test_the_declarations_from_a_statement_earn_nothing(self):
        setting = "  unsigned heartbeat_interval = 50;\n"
        backoff = EXERCISES["2.11"].starter_text().replace(
            setting, setting + "  unsigned max_backoff = 1;\n")
        self.room.add("unknown", {path_of("2.11"): backoff})
        for answer in ("committed", "lost", "unknown"):
            stub = re.sub(r"(Outcome outcome\(.*\{)", rf"\1 return Outcome::{answer};",
                          EXERCISES["4.17"].solved_text())
            self.room.add(answer, {path_of("4.17"): stub})
        for row in self.rows("--exercises", "2f,4f", "--partial-credit").values():
            self.assertEqual((row["points"], row["problems"]), ("0", ""), row)


if __name__ == "__main__":
    unittest.main()
