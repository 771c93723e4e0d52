"""Scenarios from earlier releases still run, and their expectations still hold."""

import re
import unittest

from raft_program import HERE, RELEASES, ProgramTest

EXAMPLE = re.compile(r"^```text\n(servers .*?)^```", re.MULTILINE | re.DOTALL)


class Scenarios(ProgramTest):
    def test_the_diagrams_of_the_first_release_pass(self) -> None:
        folder = HERE / "7a99c81/diagrams"
        count = len(list(folder.rglob("*.raft")))
        self.assertIn(f"{count} ok, 0 failed", self.raft("run", folder))

    def test_the_example_of_every_keyword_passes(self) -> None:
        for release in RELEASES:
            manual = (HERE / release / "scenario-language.md").read_text(encoding="utf-8")
            examples = EXAMPLE.findall(manual)
            self.assertGreaterEqual(len(examples), manual.count("\n### "))
            for example in examples:
                with self.subTest(release=release, example=example):
                    self.raft("run", "-", "--quiet", stdin=example)


if __name__ == "__main__":
    unittest.main()
