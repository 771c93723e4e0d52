#!/usr/bin/python3
"""./learn COMMAND --mine, as a reader uses it. Each edit costs a compilation."""

import json
import os
import re
import shlex
import subprocess
import unittest
from unittest import mock

from reader_folder import ROOT, ReaderTest
from versions import CHAPTER_VERSIONS
BOOK_FAILS_TOO = "The book's program fails here too"
DIFFERS = "Given the same state"


class MineTest(ReaderTest):
    def mine(self, *arguments, **options):
        return self.learn(*arguments, f"--mine={self.folder.name}", **options)

    def trace(self):
        lines = (self.home / "run.jsonl").read_text(encoding="utf-8").splitlines()
        return [json.loads(line) for line in lines]

    def diagnosis(self, page="run.html"):
        text = (self.home / page).read_text(encoding="utf-8")
        return json.loads(re.findall('id="diagnosis">(.*?)</script>', text)[0])

    def assert_replay_marks(self, place, page="run.html"):
        lines = self.diagnosis(page)["difference"]["lines"]
        self.assertEqual([f"{line['path']}:{line['line']}" for line in lines], [place])

    def assert_offers_replay(self, report, place):
        (command,) = re.findall(r"For a replay:\n.*?learn (.*)", report)
        arguments = shlex.split(command)
        self.learn(*arguments, status=1)
        self.assert_replay_marks(place, arguments[-1])

    def assert_same_events(self, scenario):
        arguments = ["run", scenario, "--quiet", "--trace", "run.jsonl"]
        subprocess.check_output([ROOT / "build/bin/raft", *arguments], cwd=self.home)
        _, *expected = self.trace()
        self.mine(*arguments)
        header, *events = self.trace()
        self.assertIn("your code", header["title"].lower())
        self.assertTrue(events == expected, f"the events of {scenario} differ")


class Run(MineTest):
    """One compilation, for the default area."""

    def test_the_changed_line_decides_the_run(self):
        self.copy(4)
        place = self.edit("last_log_index >= last_index()", "last_log_index <= last_index()")
        self.edit("election_timeout_max = 300", "election_timeout_max = 5000")
        self.edit("random() % choices", "random() / 7 % choices")
        report = self.mine("run", "restriction-on", status=1)
        self.assertIn("Leader Completeness is violated", report)
        self.assertIn("replaces the timeouts in your Settings", report)
        self.assertNotIn(BOOK_FAILS_TOO, report)
        self.assertRegex(report, rf"(?s)At 74 ms, S2 receives.*yours: +voted_for = S3.*{place} ")
        report = self.mine("run", "basic-election", status=1)
        self.assertIn(BOOK_FAILS_TOO, report)
        self.assertNotIn(DIFFERS, report)


class Guide(MineTest):
    def test_every_command_in_the_table_succeeds(self):
        page = (ROOT / "docs/your-program.md").read_text(encoding="utf-8")
        commands = re.findall(r"(?m)^\| `\./learn (.*?)`", page)
        self.assertEqual(len(commands), page.count("| `"))
        self.assertTrue(commands[0].startswith("copy"))
        folder = self.home / "my/database"  # the real one may have a reader's work
        self.learn(*shlex.split(commands[0]), folder)
        for command in commands[1:]:
            with self.subTest(command):
                report = self.learn(*shlex.split(command.replace("my/database", ".")), cwd=folder)
                self.assertNotRegex(report, "written for chapter|simulator replaces")


class LaterGuarantees(MineTest):
    def assert_points_to(self, chapter, *arguments, **options):
        report = " ".join(self.mine(*arguments, status=1, **options).split())
        self.assertRegex(report, rf"{BOOK_FAILS_TOO}.*? in chapter {chapter}\.")
        self.assertNotRegex(report, r"What to check: (?!The book's)")

    def test_chapter_3_is_not_blamed_for_what_later_chapters_add(self):
        self.copy(3)
        self.assert_points_to(4, "campaign", "--seeds", "20")
        for options in ([], ["--seeds", "2"], ["--why", "0ms"]):
            self.assert_points_to(4, "run", "campaign-1.raft", *options)
        self.assert_points_to(4, "explore", "--entries", "1")
        self.assert_points_to(4, "explore", "--crashes", "1")
        self.assert_points_to(4, "shell", typed="timeout S1\ndeliver all\ncrash S2\nrestart S2\n"
                                                "timeout S2\n")
        self.assert_points_to(10, "run", "-", typed="node plain-replication\nliveness on\n"
                              "timeout S1\nrun 2s\nisolate S3\nrun 5s\nheal\nrun 2s\n")

    def test_a_mistake_in_chapter_3_keeps_its_advice(self):
        self.copy(3)
        self.edit("if (voted_for && voted_for != candidate)", "if (false)")
        self.edit("max_entries_per_message = 1024", "max_entries_per_message = 2")
        report = self.mine("explore", status=1)
        self.assertIn("Is votedFor checked", report)
        self.assertIn('statement "batch"', report)


class OneChangedLine(MineTest):
    """The path in the README."""

    def test_every_command_runs_the_changed_code(self):
        self.copy(4)
        self.edit("last_log_index >= last_index()", "last_log_index <= last_index()")
        report = self.mine("run", "restriction-on", "--trace", "run.jsonl", status=1)
        self.assertIn(f"your code: chapter 4's program in {self.folder.name}", report)
        self.assertIn("Leader Completeness is violated", report)
        self.assertRegex(report, r"To reproduce:\n.* --mine=")
        self.assertIn("Expected: S2 denies its vote", str(self.trace()))
        built = (ROOT / "build/bin/raft-run-mine").stat().st_mtime_ns

        self.assertIn("Leader Completeness", self.mine("explore", "--entries", "1", status=1))
        self.assertIn("The scenario is saved", self.mine("campaign", "--seeds", "50", status=1))
        report = self.mine("demo", "4", "--trace", "run.jsonl", status=1)
        self.assertRegex(report, r"(?s)the book's code.*FAILED: Leader Completeness.*of your code")
        self.assertNotIn("denies its vote", report)
        self.assertIn("your code", self.trace()[0]["title"])
        script = ("timeout S1\ndeliver all\npropose S1 x=1\ndrop S1->S3\ndeliver all\n"
                  "crash S1\ntimeout S3\ndeliver all\n")
        self.assertIn("Leader Completeness", self.mine("shell", typed=script, status=1))

        self.assertIn("needs chapter 5's program", self.mine("demo", "5", status=2))
        self.assertIn("written for chapter 2", self.mine("shell", "--node", "plain-election"))
        self.assertIn("library", self.mine("run", "back-up", status=2))
        self.assertIn("draft of chapter 4", self.mine("run", "figure-8-first-ending", status=2))
        self.assertIn("naive protocol", self.mine("shell", "--node", "naive-copy", status=2))
        self.assertIn("library", self.mine("shell", typed="node raft\n", status=2))
        self.assertIn("remove either", self.mine("shell", "--bug", "votes-twice", status=2))
        self.assertIn("did you mean 'restriction-on'", self.mine("run", "restricton-on", status=2))
        self.assertEqual((ROOT / "build/bin/raft-run-mine").stat().st_mtime_ns, built)


class FaultyDemos(MineTest):
    def assert_demos_fail(self, demos, expected):
        for demo in demos:
            report = self.mine("demo", demo, "--trace", "run.jsonl", status=1)
            self.assertRegex(" ".join(report.split()), f"FAILED: .*{expected}")
            self.assertNotRegex(report, "SAFE|WORKS|Scene 2")
            self.assertIn("FAILED", str(self.trace()[-1]))

    def test_a_cluster_without_a_leader_ends_the_demo(self):
        self.copy(5)
        self.edit("votes.insert(voter);", "")
        self.assert_demos_fail("2345", "elect")

    def test_a_flood_of_messages_ends_the_demo(self):
        self.copy(4)
        self.edit("if (reply.success) {", "send_heartbeats(); if (reply.success) {")
        self.assert_demos_fail("4", "flood")


class TheBooksFiles(MineTest):
    def random_faults(self, chapter):
        """A scenario in which servers crash and fall behind, so that all state must be copied."""
        if chapter < 4:
            return []
        lines = [f"node plain-{CHAPTER_VERSIONS[chapter]}", "servers 5", "batch 2"]
        lines += ["snapshots every 7"] * (chapter >= 8) + ["network loss 10%", "clients 3"]
        for server in range(1, 6):
            lines += ["run 400ms", f"crash S{server}", f"isolate S{server % 5 + 1}", "run 400ms",
                      f"restart S{server}", "heal"]
        (self.home / "faults.raft").write_text("\n".join(lines) + "\n", encoding="utf-8")
        return ["faults.raft"]

    def test_every_plain_scenario_has_the_same_events_and_every_demo_passes(self):
        for chapter in range(2, 11):
            with self.subTest(chapter=chapter):
                self.copy(chapter)
                line = f"node plain-{CHAPTER_VERSIONS[chapter]}"
                scenarios = [path.stem for path in ROOT.glob("diagrams/*/*.raft")
                             if line in path.read_text(encoding="utf-8")]
                self.assertTrue(scenarios)
                for scenario in scenarios:
                    self.assert_same_events(scenario)
                for scenario in [*scenarios, *self.random_faults(chapter)]:
                    report = self.mine("run", scenario, "--why", "difference")
                    self.assertIn("There is no difference", report, scenario)
                report = self.mine("demo", str(chapter), "--trace", "run.jsonl")
                self.assertNotIn("simulator replaces", report)

    def test_a_later_raft_runs_in_chapter_10s_database(self):
        self.copy(13)
        report = self.mine("campaign", "--seeds", "3")
        self.assertIn("chapter 13's raft.h", report)
        self.assertIn("All seeds passed", report)
        # The book's storage.h is linked in twice, and each copy needs its own table of marks.
        self.mine("demo", "7", "--trace", "run.jsonl")


class TypedFiles(MineTest):
    def test_comments_line_endings_prints_and_field_order_do_not_matter(self):
        self.copy(4)
        self.edit("#include <map>", "#include <iostream>\n#include <map>")
        self.edit("leader = id;", 'leader = id;\n    std::cout << "I lead: " << id << "\\n";')
        self.edit("  ServerId from;\n  ServerId to;", "  ServerId to;\n  ServerId from;")
        self.edit("{id, to, current_term, body}", "{to, id, current_term, body}")
        header = self.folder / "raft.h"
        text = header.read_text(encoding="utf-8")
        text = re.sub(r" *//(?! rule: election-restriction).*", "", text)
        header.write_text(text.rstrip(), encoding="utf-8-sig", newline="\r\n")

        self.assert_same_events("figure-8-checked")
        report = self.mine("run", "restriction-on", "--without", "election-restriction", status=1)
        self.assertEqual(re.findall(r"I lead: (\d)", report), ["1", "3"])
        report = self.mine("run", "restriction-on", "--without", "persist-log", status=2)
        self.assertIn("// rule: persist-log", report)


class Mistakes(MineTest):
    def test_a_compile_error(self):
        self.copy(2)
        place = self.edit("++current_term;", "++curent_term;")
        self.assertRegex(self.mine("shell", status=2), f"does not compile:\n\n.*{place}:")

    def test_a_renamed_member(self):
        self.copy(2)
        header = self.folder / "raft.h"
        header.write_bytes(header.read_bytes().replace(b"voted_for", b"my_vote"))
        self.assertRegex(self.mine("shell", status=2), "(?s)'voted_for'.*the book's names")

    def test_a_field_that_the_simulator_would_drop(self):
        self.copy(3)
        self.edit("  bool success;", "  bool success;\n  std::optional<Index> hint;")
        self.assertIn("AppendEntriesReply has an extra field", self.mine("shell", status=2))

    def test_failures_at_run_time_name_their_line(self):
        faults = {
            "ticks = log[7].term;": "out of range",
            "ticks = log.at(7).term;": "out of range",
            "ticks = *leader;": "empty std::optional",
            "while (role == Role::follower) ++ticks;": "endless loop",
            "while (role == Role::follower) log.push_back({});": "endless loop",
            # g++ attributes the implicit call of A() to the closing brace of start_election.
            "{ struct A { A() { while (true) {} } ~A() {} }; struct B { int n; A a; }; "
            "std::vector<B>().push_back({}); }": "endless loop",
            "start_election();": "endless recursion",
            "throw 1;": "crashed",
        }
        self.copy(3)
        last, places = "  void start_election() {\n", []
        for number, statement in enumerate(faults):
            line = f'    if (std::getenv("FAULT_{number}")) {statement}\n'
            self.edit(last, last + line)
            places.append(self.edit(line, line))
            last = line
        for number, (statement, problem) in enumerate(faults.items()):
            with self.subTest(statement), mock.patch.dict(os.environ, {f"FAULT_{number}": "1"}):
                report = self.mine("shell", typed="timeout S1\n", status=1)
                self.assertIn(problem, report)
                self.assertIn(f"{self.folder.name}/{places[number]}\n", report)
                if problem == "endless loop":
                    self.assertNotRegex(report, r"\n +}\n")
                self.assertIn("S1 reaches its election timeout", report)
                report = self.mine("campaign", "--jobs", "2", status=1)
                self.assertIn(problem, report)
                self.assertIn("is saved in campaign-", report)

    def test_an_exception_in_a_worker_thread_names_its_line(self):
        self.copy(4)  # an earlier program could violate an invariant before a worker starts
        self.edit("#pragma once", "#pragma once\n#include <thread>\n"
                  "inline const auto main_thread = std::this_thread::get_id();")
        place = self.edit("++current_term;", "++current_term; "
                          "if (std::this_thread::get_id() != main_thread) ticks = log.at(-1).term;")
        report = self.mine("campaign", "--jobs", "4", "--seeds", "10000", status=1)
        self.assertRegex(report, f"(?s)out of range.*{place}\n")


class Recording(MineTest):
    def test_a_crash_has_a_replay_in_every_command(self):
        self.copy(4)
        line = self.edit("i <= last; ++i", "i <= last + 1; ++i").split(":")[1]
        report = self.mine("run", "restriction-on", "--trace", "run.jsonl", status=1)
        self.assertRegex(report, r"seed 1:\n +S1 receives RequestVoteReply from S2")
        self.assertEqual([event["kind"] for event in self.trace()[-2:]], ["delivered", "stopped"])
        time = f"{self.trace()[-1]['t']}us"
        report = self.mine("run", "restriction-on", "--why", time, status=1)
        self.assertRegex(report, rf"stopped +{line} .*i <= last \+ 1")
        self.assertEqual(report.count(" stopped "), 1)
        report = self.mine("run", "restriction-on", "--seed", "7", "--seeds", "2", status=1)
        self.assertIn("--seed 7 --trace crash.html", report)

        old = self.home / "run-3b.jsonl"
        old.write_text("an earlier replay", encoding="utf-8")
        report = self.mine("demo", "4", "--trace", "run.jsonl", "--trace-all", status=1)
        (replay,) = re.findall("Replay up to that step: (.*)", report)
        self.assertIn("your code crashed", (self.home / replay).read_text(encoding="utf-8"))
        self.assertFalse(old.exists())

        report = self.mine("campaign", "--first", "5", "--seeds", "1", status=1)
        (step,) = re.findall("The last step.*\n.*", report)
        self.assertIn(step, self.mine("run", "campaign-5.raft", status=1))

    def test_included_files_are_recorded_or_named(self):
        self.copy(4)
        (self.folder / "lib").mkdir()
        files = {"count.h": "#pragma once\nstruct Count { unsigned long n; };\n",
                 "lib/half.hpp": '#include "../count.h"\n'
                                 "inline bool over_half(Count a, Count b) {\n"
                                 "  return a.n * 2 > b.n;\n}\n",
                 "members.inc": "int zero() { return 0; }\n",
                 "../outside.h": "#define BOTH ++ticks; --ticks\n"}
        for name, text in files.items():
            (self.folder / name).write_text(text, encoding="utf-8")
        self.edit("#include <map>", '#include <map>\n#include "count.h"\n#include "lib/half.hpp"\n'
                  '#include "../outside.h"')
        self.edit("struct Server {", 'struct Server {\n#include "members.inc"')
        self.edit("servers.size() > voters.size() / 2",
                  "over_half({servers.size()}, {voters.size()})")
        report = self.mine("run", "restriction-on", "--why", "105ms")
        for text in ("a.n * 2 > b.n", "lines of members.inc", "lines of ../outside.h"):
            self.assertIn(text, report)
        place = self.edit("bool grant = true;", "bool grant = true; if (!grant) BOTH;")
        self.assertRegex(self.mine("run", "restriction-on"), f"runs unmarked.*\n +{place}: ")

    def test_code_that_cannot_be_marked_still_runs(self):
        self.copy(4)
        self.edit("  if (grant) {", "  int raft_exit_mark;\nif (grant) {")
        for _ in range(2):  # the second run remembers that the marks don't compile
            report = self.mine("run", "restriction-on", "--why", "74ms")
            self.assertRegex(report, r"(?s)runs unmarked.*last_index\(\) = 2")
        self.edit("if (grant) {", "\n#define WHEN if\nWHEN (grant) {")
        report = self.mine("run", "restriction-on", "--without", "election-restriction", status=1)
        self.assertRegex(report, r"(?s)runs unmarked.*raft.h:\d+: .*Leader Completeness")


if __name__ == "__main__":
    unittest.main()
