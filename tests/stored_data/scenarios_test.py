"""Scenarios from earlier releases still run, and their expectations still hold."""

import re
import subprocess
import unittest

from raft_program import HERE, RELEASES, ProgramTest

SEPARATOR = re.compile(r"^---\n", re.MULTILINE)


class Scenarios(ProgramTest):
    def test_the_diagrams_of_the_first_release_pass(self) -> None:
        folder = HERE / "7a99c81/diagrams"
        count = len(list(folder.rglob("*.raft")))
        self.assertIn(f"{count} ok, 0 failed", self.raft("run", folder))

    def test_the_diagrams_of_the_plain_program_pass(self) -> None:
        self.check_diagrams("94f2edb6")

    def test_the_diagrams_of_80886f32_pass(self) -> None:
        self.check_diagrams("80886f32")

    def test_the_diagrams_of_7d229af9_pass(self) -> None:
        self.check_diagrams("7d229af9")

    def test_the_diagrams_of_0fa40405_pass(self) -> None:
        self.check_diagrams("0fa40405")

    def test_the_diagrams_of_4a6eadc0_pass(self) -> None:
        self.check_diagrams("4a6eadc0")

    def check_diagrams(self, release: str) -> None:
        subprocess.run(["tar", "-xJf", HERE / release / "diagrams.tar.xz"], cwd=self.folder,
                       check=True)
        count = len(list(self.folder.rglob("*.raft")))
        self.assertIn(f"{count} ok, 0 failed", self.raft("run", "diagrams"))

    def test_the_examples_in_the_manuals_pass(self) -> None:
        for release in RELEASES:
            examples = (HERE / release / "manual-examples.txt").read_text(encoding="utf-8")
            for example in SEPARATOR.split(examples):
                with self.subTest(release=release, example=example):
                    self.assertTrue(example.startswith("servers "))
                    self.raft("run", "-", "--quiet", stdin=example)


if __name__ == "__main__":
    unittest.main()
