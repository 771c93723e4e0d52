#!/usr/bin/python3
"""./learn COMMAND --mine with exercise 15c's copy of the library's Raft."""

import json
import re
import shlex
import subprocess
import sys
import unittest
from pathlib import Path

from reader_folder import ROOT, ReaderTest

sys.path.insert(0, str(ROOT / "exercises/tutor"))

from exercise import load  # noqa: E402

EXERCISE = load(ROOT / "exercises/15-production/03-election-priority")
SCENARIOS = ROOT / "diagrams/15-production"
PRIORITIES = "have the priorities 3, 2 and 1"
VOTE = "void Raft::handle_request_vote(ServerId candidate, const RequestVote& request) {"


class LibraryTest(ReaderTest):
    def start(self, text: str) -> None:
        self.folder.mkdir(exist_ok=True)
        (self.folder / EXERCISE.file).write_text(text, encoding="utf-8")

    def change(self, old: str, new: str) -> str:
        return self.edit(old, new, EXERCISE.file)

    def mine(self, *arguments: str | Path, status: int = 0, typed: str = "") -> str:
        return self.learn(*arguments, f"--mine={self.folder.name}", status=status, typed=typed)

    def read(self, name: str) -> str:
        return (self.home / name).read_text(encoding="utf-8")

    def offered_replay(self, report: str) -> list[str]:
        (command,) = re.findall(r"For a replay:\n.*?learn (.*)", report)
        return shlex.split(command)


class BeforeCompiling(LibraryTest):
    def test_a_folder_without_the_file(self) -> None:
        self.folder.mkdir()
        report = self.mine("campaign", status=2)
        self.assertIn("library_raft.h", report)
        self.assertIn("learn exercise start 15c", report)

    def test_the_model_checker_and_the_demos_decline(self) -> None:
        self.start(EXERCISE.starter_text())
        for command in ("explore", "demo"):
            report = self.learn(command, "--mine", cwd=self.folder, status=2)
            self.assertIn("Use it with run, campaign or shell", report)


class Starter(LibraryTest):
    def setUp(self) -> None:
        super().setUp()
        self.start(EXERCISE.starter_text())

    def test_it_gives_the_librarys_events(self) -> None:
        run = ["run", str(SCENARIOS / "slow-sync.raft"), "--quiet", "--trace", "run.jsonl"]
        report = self.mine(*run)
        self.assertIn("Running your code: the library's node", report)
        self.assertNotIn(PRIORITIES, report)
        header, *events = self.read("run.jsonl").splitlines()
        self.assertIn("your code", header)
        subprocess.check_output([ROOT / "build/bin/raft", *run], cwd=self.home)
        self.assertTrue(events == self.read("run.jsonl").splitlines()[1:], "the events differ")

    def test_it_gives_the_librarys_campaign(self) -> None:
        campaign = ["campaign", "--seeds", "20", "--json", "report.json"]
        self.mine(*campaign)
        mine = json.loads(self.read("report.json"))
        subprocess.check_output([ROOT / "build/bin/raft", *campaign, "--node", "availability"],
                                cwd=self.home)
        self.assertEqual(mine, json.loads(self.read("report.json")))

    def test_a_rule_can_be_disabled(self) -> None:
        report = self.mine("run", "restriction-on", "--node", "raft",
                           "--without", "election-restriction", status=1)
        self.assertIn("Leader Completeness is violated", report)

    def test_it_cannot_replace_the_plain_raft(self) -> None:
        report = self.mine("run", "restriction-on", status=2)
        self.assertRegex(report, "(?s)the book's plain Raft.*--node availability")


class Solution(LibraryTest):
    """The solution adds a field and changes the constructor."""

    def setUp(self) -> None:
        super().setUp()
        self.start(EXERCISE.solved_text())

    def test_it_passes_the_fuzzer(self) -> None:
        report = self.mine("campaign", "--seeds", "50")
        self.assertIn(PRIORITIES, report)
        self.assertIn("All seeds passed", report)

    def test_priorities_decide_elections_after_a_restart_or_a_membership_change(self) -> None:
        (self.home / "priority.raft").write_text("""
            servers 3
            node availability
            run until leader S1 within 1s
            run 100ms
            add S4
            run 2s
            crash S4
            restart S4
            run 200ms
            crash S1
            run until leader within 9s
            expect leader S4
            """, encoding="utf-8")
        self.mine("run", "priority.raft", "--seeds", "20")
        self.learn("run", "priority.raft", "--seeds", "20", status=1)

    def test_a_step_shows_the_readers_lines(self) -> None:
        self.mine("run", "slow-sync", "--quiet", "--trace", "run.html")
        self.assertIn("election_timeout + election_delay", self.read("run.html"))
        report = self.mine("run", "slow-sync", "--why", "11ms")
        self.assertRegex(report, r"library_raft\.h")
        self.assertNotIn("// panel:", report)


class Mistakes(LibraryTest):
    def setUp(self) -> None:
        super().setUp()
        self.start(EXERCISE.solved_text())

    def test_the_fuzzer_finds_a_safety_bug_and_run_replays_it(self) -> None:
        self.change("if (!is_up_to_date(request.last_log)) grant = false; ",
                    "if (!is_up_to_date(request.last_log) && !request.transfer) grant = false; ")
        report = self.mine("campaign", "--seeds", "200", status=1)
        (violation,) = re.findall(r"Seed \d+ failed: (.* is violated)", report)
        replay = self.offered_replay(report)
        self.assertIn(violation, self.learn(*replay, status=1))
        self.assertIn("!request.transfer", self.read(replay[-1]))

        ((after, before),) = re.findall(r"Shrunk to (\d+) of its (\d+)", self.read(replay[1]))
        self.assertLess(int(after), int(before))
        self.assertNotIn("is violated", self.learn("run", replay[1], "--quiet"))

    def test_a_crash_names_its_line_and_step(self) -> None:
        place = self.change(VOTE, VOTE + " if (followers[70].probing) return;")
        report = self.mine("campaign", "--seeds", "20", status=1)
        replay = self.offered_replay(report)
        for text in (report, self.learn(*replay, status=1)):
            self.assertIn("used an index that is out of range", text)
            self.assertIn(f"at {self.folder.name}/{place}", text)
            self.assertRegex(text, r"The last step, .*\n.*receives RequestVote")
            self.assertIn("learn exercise run 15c", text)
        self.assertIn("followers[70]", self.read(replay[-1]))

    def test_an_endless_loop_names_its_line(self) -> None:
        place = self.change(VOTE, VOTE + " while (!leads()) ++ticks;")
        report = self.mine("run", "slow-sync", status=1)
        self.assertIn("endless loop", report)
        self.assertIn(f"at {self.folder.name}/{place}", report)

    def test_a_compile_error_names_its_line(self) -> None:
        place = self.change("ticks >= election_timeout + election_delay", "ticks >= delay")
        self.assertRegex(self.mine("run", "slow-sync", status=2),
                         f"(?s)Your code does not compile.*{place}")

    def test_a_renamed_field_is_explained(self) -> None:
        self.start(EXERCISE.solved_text().replace("ticks_since_check", "ticks_since_quorum"))
        self.assertRegex(self.mine("run", "slow-sync", status=2),
                         "(?s)cannot use your code.*ticks_since_check.*the library's fields")


if __name__ == "__main__":
    unittest.main()
