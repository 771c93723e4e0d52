#!/usr/bin/python3
"""Computes the answers of two exercises that have no run, and compares them with the solutions."""

import json
import re
import subprocess
import tempfile
import unittest
from itertools import product

from small_house import RAFT, ROOT


def read(exercise, name):
    return (ROOT / "exercises" / exercise / name).read_text(encoding="utf-8")


def answers(exercise):
    return re.findall(r" = (.*)", read(exercise, "solution/answers.txt"))


def majority_among(*groups):
    total = sum(map(len, groups))
    return next((" ".join(group) for group in groups if 2 * len(group) > total), "none")


def operations(drawing):
    """The columns of a bar are its times."""
    for client, line in enumerate(drawing.splitlines()):
        for bar in re.finditer(r"\[-* (?:x=(\d)|get x): (\w+) -*\]", line):
            request = {"op": "put", "value": bar[1]} if bar[1] else {"op": "get"}
            response = ({"return": None} if bar[2] == "timeout"
                        else {"return": bar.end(), "output": bar[2]})
            yield {"client": client, "key": "x", "call": bar.start(), **request, **response}


class PaperAnswers(unittest.TestCase):
    def is_linearizable(self, drawing):
        history = list(operations(drawing))
        self.assertEqual(len(history), drawing.count("["))
        with tempfile.NamedTemporaryFile("w", suffix=".jsonl", encoding="utf-8") as file:
            print(*map(json.dumps, history), sep="\n", file=file, flush=True)
            done = subprocess.run([RAFT, "check", file.name], capture_output=True)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        return done.returncode == 0

    def test_six_histories(self):
        exercise = "06-cluster/07-six-histories"
        *whole, last = re.findall(r"\([A-F]\) client .*\n.*", read(exercise, "exercise.md"))
        verdicts = ["yes" if self.is_linearizable(drawing) else "no" for drawing in whole]
        seen = [f"x={value}" for value in "1234" if self.is_linearizable(last.replace("?", value))]
        self.assertEqual(answers(exercise), [*verdicts, " ".join(seen)])

    def test_two_buildings(self):
        theater, office = ["S1", "S2", "S3"], ["S4", "S5"]
        winner = majority_among(theater, office)
        buildings = min(count for count in range(1, 5)
                        for sizes in product(range(1, 6), repeat=count)
                        if 2 * (sum(sizes) - max(sizes)) > sum(sizes))
        self.assertEqual(answers("01-background/05-two-buildings")[:4],
                         [winner, "yes" if "S4" in winner else "no",
                          majority_among(theater, [*office, "S6"]), str(buildings)])


if __name__ == "__main__":
    unittest.main()
