"""The areas that the tests of ./learn's build are in."""

import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from tiers import Table

HERE = Path(__file__).resolve().parent


def read_labels(build: Path) -> dict[str, set[str]]:
    with tempfile.TemporaryDirectory() as folder:  # in `build`, it would replace ctest's log
        Path(folder, "CTestTestfile.cmake").write_text(f"subdirs([=[{build}]=])", encoding="utf-8")
        listing = subprocess.check_output(["ctest", "--show-only=json-v1"], cwd=folder)
    return {test["name"]: {label for entry in test["properties"] if entry["name"] == "LABELS"
                           for label in entry["value"]} for test in json.loads(listing)["tests"]}


AREAS, LABELS = Table.load(HERE / "tiers.toml").areas, read_labels(HERE.parents[2] / "build")


class Labels(unittest.TestCase):
    def assert_in(self, areas: set[str], *prefixes: str) -> None:
        for prefix in prefixes:
            self.assertTrue(any(labels & areas for test, labels in LABELS.items()
                                if test.startswith(prefix)), prefix)

    def test_every_test_is_in_an_area(self) -> None:
        self.assertEqual([test for test, labels in LABELS.items() if not labels & {*AREAS}], [])

    def test_the_default_area_tests_what_the_book_teaches(self) -> None:
        self.assert_in({"default"}, "plain.programs", "house.quick_start", "election", "safety",
                       "replication", "membership", "store", "security", "compaction", "clients",
                       "availability", "cli.demos", "plain.mine_run", "exercises.1-1-solution",
                       "exercises.2-10-starter", "plain.security_quick", "smoke.raftd")

    def test_ci_always_runs_the_unit_tests_the_solutions_and_the_plain_program(self) -> None:
        always = {"default", *(name for name, area in AREAS.items() if area.ci)}
        self.assert_in(always, "exercises.2-11-solution", "exercises.10-10-solution",
                       "plain.simulated", *(f"plain.checkpoints_{n}" for n in range(2, 6)),
                       *(test for test in LABELS if test.endswith("-tests_NOT_BUILT")))

    def test_the_area_for_pages_is_a_part_of_the_default_area(self) -> None:
        self.assert_in({"default"}, *(test for test, labels in LABELS.items() if "pages" in labels))


if __name__ == "__main__":
    unittest.main()
