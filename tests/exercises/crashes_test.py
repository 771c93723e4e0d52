#!/usr/bin/python3
"""After a crash in C++, the tutor's report has the reason and the reader's line."""

import os
import platform
import sys
import unittest
from types import SimpleNamespace
from unittest import mock

from small_house import RAFT, ROOT, House

sys.path.insert(0, str(ROOT / "exercises/tutor"))

import verdict  # noqa: E402

SOURCES = ROOT / "tests/exercises/crashing"
EXERCISE = SimpleNamespace(target="crashing-exercise", label="1.1", starter=None, solution=None)
OUT_OF_RANGE = "Reason: an index is out of range"
REASONS = {
    "vector": OUT_OF_RANGE,
    "array": OUT_OF_RANGE,
    "string": OUT_OF_RANGE,
    "at": "Reason: uncaught exception std::out_of_range: vector::_M_range_check",
    "log": "Reason: the book's code expected an index inside the log",
    "empty": "Reason: the container is empty",
    "optional": "Reason: a std::optional has no value",
    "assert": "Reason: the assertion 'mistake != \"assert\"' failed",
}
WITHOUT_SANITIZERS = {
    "null": "a segmentation fault",
    "recursion": "infinite recursion",
    **({"division": "a division by zero"} if platform.machine() == "x86_64" else {}),
}
WITH_SANITIZERS = {
    "null": "Reason: load of null pointer",
    "recursion": "Reason: a stack overflow",
    "division": "Reason: division by zero",
    "pointer": OUT_OF_RANGE,
    "dangling": "Reason: a pointer, reference or iterator outlived its object",
}


def place(file, marker):
    """A pattern for the line that ends in this comment, followed by its code."""
    lines = (SOURCES / file).read_text(encoding="utf-8").splitlines()
    [number] = [n for n, line in enumerate(lines, 1) if line.endswith(f" {marker}")]
    return rf"\S*{file}:{number}\n    \S.* {marker}\n"


def one_line(report):
    return " ".join(report.split())


@unittest.skipUnless(sys.platform == "linux", "only Linux records the stack")
class Exercise(unittest.TestCase):
    def report(self, mistake, sanitize=False, **variables):
        with mock.patch.dict(os.environ, MISTAKE=mistake, **variables), \
                mock.patch.object(verdict, "make", return_value=(0, "")):
            found = verdict.build(EXERCISE, SOURCES / "majority.h", sanitize)
        self.assertFalse(found.solved)
        return found.says + "\n"

    def check(self, reasons, sanitize):
        for mistake, reason in reasons.items():
            with self.subTest(mistake):
                report = self.report(mistake, sanitize)
                self.assertIn(reason, one_line(report))
                caller = "" if mistake == "recursion" else (
                    "Called from " + place("majority.h", "caller"))
                self.assertRegex(report, "\nAt " + place("mistakes.h", mistake) + caller)
        self.assertRegex(self.report("none", sanitize), "\nAt " + place("majority.h", "return"))

    def test_without_sanitizers(self):
        self.check(REASONS | WITHOUT_SANITIZERS, sanitize=False)

    def test_with_sanitizers(self):
        self.check(REASONS | WITH_SANITIZERS, sanitize=True)

    def test_without_addr2line_the_report_has_the_reason_and_a_debugger_command(self):
        report = self.report("vector", PATH="")
        self.assertIn(OUT_OF_RANGE, report)
        self.assertIn("gdb -batch", report)
        self.assertNotIn("mistakes.h", report)


@unittest.skipUnless(sys.platform == "linux", "only Linux records the stack")
class OwnRaft(unittest.TestCase):
    def check(self, mistake, *arguments):
        house = House()
        self.addCleanup(house.close)
        house.mine("own-raft").mkdir(parents=True)
        (house.mine("own-raft") / "own_raft.h").symlink_to(SOURCES / "own_raft.h")
        with mock.patch.dict(os.environ, MISTAKE=mistake):
            done = house.tutor("run", "own-raft", *arguments,
                               own_raft=RAFT.parents[1] / "exercises/crashing-own-raft")
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn(REASONS[mistake], one_line(done.stdout))
        self.assertRegex(done.stdout, "\nAt " + place("mistakes.h", mistake)
                         + "Called from " + place("own_raft.h", "caller"))

    def test_a_level(self):
        for mistake in ("vector", "at", "log"):
            with self.subTest(mistake):
                self.check(mistake, "--level", "1")

    def test_the_fuzzers_threads(self):
        self.check("vector", "--level", "16")

    def test_a_scenario(self):
        self.check("vector", ROOT / "diagrams/02-election/first-leader.raft")


if __name__ == "__main__":
    unittest.main()
