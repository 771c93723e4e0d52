#!/usr/bin/python3
"""The scenarios of docs/scenario-patterns.md work in the exercises, and solve none of them."""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "exercises/tutor"))

import commands  # noqa: E402
import verdict  # noqa: E402
from exercise import Exercise, all_exercises  # noqa: E402

RAFT = os.environ.get("RAFT_PROGRAM") or str(ROOT / "build/bin/raft")
PAGE = (ROOT / "docs/scenario-patterns.md").read_text(encoding="utf-8")
PATTERNS = dict(re.findall(r"(?ms)^## ([^\n]+)\n.*?^```text\n(.*?)^```", PAGE))
EXERCISES = [one for one in all_exercises() if one.asks_for_scenario]
SNAPSHOT_NODES = ("plain-compaction", "plain-availability", "compaction", "clients", "availability")


def page_excludes(title: str, node: str) -> bool:
    """The limits that the page itself states."""
    if title == "A first scenario":
        return node == "plain-election"
    if title == "Force a snapshot":
        return node not in SNAPSHOT_NODES
    if title == "If the node has pre-vote":
        return node != "availability"
    return node == "availability" and title != "Delay one reply"


def pasted(pattern: str, exercise: Exercise) -> str:
    """The pattern after the exercise's own `servers` and `node` lines."""
    setup = re.findall(r"(?m)^(?:servers|node) .*\n", exercise.starter_text())
    return "".join(setup) + re.sub(r"(?m)^node .*\n", "", pattern)


class Patterns(unittest.TestCase):
    def assert_passes(self, scenario: str) -> None:
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder) / "pattern.raft"
            file.write_text(scenario, encoding="utf-8")
            done = subprocess.run([RAFT, "run", file], capture_output=True, encoding="utf-8",
                                  check=False, timeout=60)
        self.assertEqual(done.returncode, 0, scenario + done.stdout + done.stderr)

    def test_each_passes_as_it_is(self) -> None:
        self.assertEqual(len(PATTERNS), PAGE.count("```text"))
        for title, pattern in PATTERNS.items():
            with self.subTest(title):
                self.assertIn("\nexpect ", pattern)
                self.assert_passes(pattern)

    def test_each_passes_on_the_nodes_of_the_exercises(self) -> None:
        scenarios = {pasted(pattern, exercise) for exercise in EXERCISES
                     for title, pattern in PATTERNS.items()
                     if not page_excludes(title, exercise.node)}
        # The cluster of two servers has no S3, and no majority without S1.
        for scenario in sorted(one for one in scenarios if "servers 2" not in one):
            with self.subTest(scenario):
                self.assert_passes(scenario)

    def test_none_solves_an_exercise(self) -> None:
        for exercise in (one for one in EXERCISES if one.is_judged_anywhere):
            for title, pattern in PATTERNS.items():
                with self.subTest(title, exercise=exercise.label):
                    found = verdict.ask_the_judge(exercise, pasted(pattern, exercise), "task.raft")
                    self.assertFalse(found["solved"])

    def test_each_exercise_that_asks_for_a_scenario_links_to_the_page(self) -> None:
        self.assertTrue(EXERCISES)
        for exercise in EXERCISES:
            with self.subTest(exercise.label):
                self.assertIn("docs/scenario-patterns.md", commands.task_text(exercise))
                self.assertIn("docs/scenario-patterns.md", exercise.text("exercise.md"))


if __name__ == "__main__":
    unittest.main()
