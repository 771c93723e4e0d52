#!/usr/bin/python3
"""--mine's comparison with the book's program, and its report of a stall."""

import re
import shlex
import shutil
import unittest

from mine_test import BOOK_FAILS_TOO, DIFFERS, MineTest
from reader_folder import ROOT

SHORTER_LOG_WINS = ("last_log_index >= last_index()", "last_log_index <= last_index()")
OTHER_TIMEOUTS = ("random() % choices", "random() / 7 % choices")
LOST_ELECTION = ("node plain-safety\nservers 3\ncrash S3\nisolate S1\nrun 1s\nheal\nrun 2s\n"
                 "expect leader\n")
IDLE_CLUSTER = "node plain-safety\nrun 1s\n"


class Difference(MineTest):
    def setUp(self) -> None:
        super().setUp()
        self.copy(4)

    def fail_with_replay(self, *arguments: str) -> str:
        return " ".join(self.mine(*arguments, "--trace", "run.html", status=1).split())

    def compare_idle_cluster(self) -> str:
        return " ".join(self.mine("run", "-", "--why", "difference", typed=IDLE_CLUSTER).split())

    def test_every_command_leads_to_the_line(self) -> None:
        place = self.edit(*SHORTER_LOG_WINS)
        for command in ("run restriction-on", "run restriction-on --without persist-log", "demo 4"):
            self.assertIn(place, self.fail_with_replay(*command.split()))
            self.assert_replay_marks(place)
        self.assert_offers_replay(self.mine("explore", "--entries", "1", status=1), place)
        report = self.mine("run", "restriction-on", "--why", "difference", status=1)
        self.assertRegex(report, f"(?s)void handle_request_vote.*{DIFFERS}.*{place}")
        self.assertIn("There is no difference", self.compare_idle_cluster())

        report = self.fail_with_replay("run", "restriction-on", "--without", "election-restriction")
        self.assertIn(BOOK_FAILS_TOO, report)
        self.assertIsNone((self.diagnosis() or {}).get("difference"))

    def test_an_exercise_with_a_hidden_bug_gets_no_comparison(self) -> None:
        self.edit(*SHORTER_LOG_WINS)
        notice = "// The bug of the exercise 04-safety/16-sold-twice is in this file.\n"
        self.edit("#pragma once\n", notice + "#pragma once\n")
        for command in ("run restriction-on", "demo 4", "explore --entries 1"):
            self.assertNotIn(DIFFERS, self.fail_with_replay(*command.split()))
            self.assertIsNone((self.diagnosis() or {}).get("difference"))
        report = self.mine("run", "restriction-on", "--why", "difference", status=2)
        self.assertIn("would give away", report)

    def test_other_timeouts_and_another_order_of_messages_hide_no_mistake(self) -> None:
        self.edit(*OTHER_TIMEOUTS)
        self.edit("    if (is_quorum(votes)) become_leader();  //",
                  "std::reverse(outbox.begin(), outbox.end());\n"
                  "if (is_quorum(votes)) become_leader();  //")
        place = self.edit(*SHORTER_LOG_WINS)
        self.assertIn("There is no difference", self.compare_idle_cluster())
        self.assertRegex(self.fail_with_replay("run", "restriction-on"), f"{place} .*break safety")
        self.assert_replay_marks(place)

    def test_a_crash_has_its_reason_and_the_earlier_difference(self) -> None:
        place = self.edit("= reply.match_index + 1;", "= reply.match_index + 5;")
        for command in ("run restriction-on", "demo 4"):
            self.assertIn(place, self.fail_with_replay(*command.split()))
            self.assert_replay_marks(place)
            self.assertIn("out of range", self.diagnosis()["failure"]["text"])

    def test_a_stall_is_explained_and_shrunk_to_a_run_that_the_book_passes(self) -> None:
        place = self.edit("if (conflict) log", "if (index <= last_index()) log")
        report = self.mine("campaign", "--first", "3", "--seeds", "1", status=1)
        self.assertRegex(report, r"(?s)Nothing was committed between [\d,]+ ms.*What to check")
        self.assertRegex(report, rf"(?s){place} .*Shrinking the scenario's \d+ lines, for up to")
        self.assertLess(report[:report.index("Seed 3 failed")].count("\n"), 15, report)
        scenario = (self.home / "campaign-3.raft").read_text(encoding="utf-8")
        (kept, before), = re.findall(r"Shrunk to (\d+) of its (\d+)", scenario)
        self.assertLess(int(kept), int(before) / 2)
        self.assertRegex(scenario, r"\nheal\nrelease\nnetwork loss 0%\nagree .*\n$")
        self.learn("run", "campaign-3.raft", "--quiet")
        self.assert_offers_replay(report, place)
        self.assertEqual(self.diagnosis("campaign-3.html")["failure"]["kind"], "stall")

    def test_a_harmful_difference_is_not_excused_although_the_book_fails_too(self) -> None:
        script = "node plain-safety\ntimeout S1\nrun 1s\nexpect commit S1 = 7\n"
        self.assertIn(BOOK_FAILS_TOO, self.mine("run", "-", "--quiet", typed=script, status=1))
        place = self.edit("      commit_index = n;", "      commit_index = n - 1;")
        report = self.mine("run", "-", "--quiet", typed=script, status=1)
        self.assertIn(place, report)
        self.assertNotIn("need not be a mistake", " ".join(report.split()))

    def test_the_middle_of_a_long_run_is_compared_only_if_the_rest_shows_no_harm(self) -> None:
        place = self.edit("if (role != Role::leader) return std::nullopt;",
                          'if (role != Role::leader || command == "y=1") return std::nullopt;')
        script = ("node plain-safety\nservers 3\ntimeout S1\nrun 100ms\n" +
                  "propose S1 x=1\nrun 5ms\n" * 1200 + "try propose S1 y=1\nrun 20s\n")
        for ending, second in (("", 7), ("try propose S1 y=1\nrun 1s\n", 27)):
            report = self.mine("run", "-", "--quiet", status=1,
                               typed=f"{script}{ending}expect committed y=1\n")
            self.assertRegex(report, rf"(?s)At {second},\d+ ms, S1 receives a command.*{place} ")

    def test_a_tick_that_does_nothing_is_shown(self) -> None:
        place = self.edit("(ticks >= election_timeout)",
                          "(role == Role::follower && ticks >= election_timeout)")
        (self.home / "alone.raft").write_text(LOST_ELECTION, encoding="utf-8")
        self.assertRegex(self.fail_with_replay("run", "alone.raft"), f"keeps waiting.*{place} ")
        self.assertIn('"silent":', (self.home / "run.html").read_text(encoding="utf-8"))
        report = self.mine("run", "alone.raft", "--why", "difference", status=1)
        self.assertRegex(report, r"(?s)handles a clock tick.*void tick\(\).*keeps waiting")

    def test_a_script_that_assumes_the_books_design_says_so(self) -> None:
        self.edit("      commit_index = n;", "      commit_index = n;\n"
                  "      for (const ServerId peer : peers()) send_append_entries(peer);")
        report = self.fail_with_replay("demo", "4")
        self.assertRegex(report, "yours: sends AppendEntries.*assumes the book's choice")
        self.assertNotIn("break safety", report)

    def test_a_restart_that_forgets_the_configuration(self) -> None:
        self.copy(5)
        place = self.edit("log = saved.log;",
                          "for (Index i = 1; i < saved.log.size(); ++i) "
                          "log.push_back({saved.log[i].term, saved.log[i].command});")
        report = self.mine("campaign", "--seeds", "20", "--jobs", "1", status=1)
        self.assertRegex(report, rf"(?s)S\d restarts.*{place} ")

    def test_a_restart_that_forgets_the_first_configuration(self) -> None:
        self.copy(5)
        self.edit("log = saved.log;", "log = saved.log; log[0].configuration.reset();")
        report = self.mine("campaign", "--seeds", "20", "--jobs", "1", status=1)
        self.assertRegex(report, r"S\d (re)?starts\n.*constructor and restore")

    def test_a_restart_that_leaves_a_cached_configuration_out_of_date(self) -> None:
        self.copy(5)
        latest = "*log[configuration_index(last_index())].configuration"
        self.edit(f"return {latest};", "return members;")
        self.edit("struct Server {", "struct Server {\n  Configuration members;")
        for change in ("std::move(cluster)};", "log.push_back(std::move(entry));",
                       "log.push_back(entry);"):
            self.edit(change, f"{change} members = {latest};")
        report = self.mine("campaign", "--seeds", "20", "--jobs", "1", status=1)
        (command,) = re.findall(r"earlier difference.*:\n.*?learn (.*)", report)
        report = " ".join(self.learn(*shlex.split(command), status=1).split())
        self.assertRegex(report, "restarts.*Your restore changed the configuration.*break safety")


class OwnWords(MineTest):
    """Chapter 10's raft.h with other helpers, another heartbeat timer and another back-off."""

    def plant(self, old: str, new: str) -> str:
        self.copy(10)
        shutil.copy(ROOT / "tests/plain/mine_own_words.txt", self.folder / "raft.h")
        return self.edit(old, new)

    def first_report(self, *arguments: str) -> str:
        report = self.mine(*arguments, status=1).split("also differs")[0]
        return " ".join(report[report.index("\nAt "):].split())

    def test_the_correct_program_passes_and_is_not_blamed(self) -> None:
        self.plant("#pragma once", "#pragma once")
        self.mine("demo", "10", "--trace", "run.jsonl")
        report = " ".join(self.mine("run", "hand-over", "--why", "difference").split())
        self.assertRegex(report, "Correct programs can differ")
        self.assertNotIn("break safety", report)

    def test_the_line_that_wrote_a_variable(self) -> None:
        place = self.plant("if (not is_quorum(heardFrom)) {",
                           "if (not is_quorum(heardFrom)) { voted_for = {};")
        self.assertRegex(self.first_report("demo", "10", "--trace", "run.jsonl"),
                         f"voted_for = none.*wrote voted_for here: {place} .*break safety")

    def test_the_condition_that_allowed_a_write(self) -> None:
        place = self.plant("if (not isLeader() or is_transferring()) {", "if (not isLeader()) {")
        self.assertRegex(self.first_report("run", "hand-over"),
                         f"a command.*In your propose, this condition was false.*: {place} ")

    def test_the_call_of_the_wrong_function(self) -> None:
        place = self.plant("start_election(true);", "start_pre_vote();")
        self.assertRegex(self.first_report("run", "hand-over"),
                         f"receives TimeoutNow.*called start_pre_vote here: {place} ")


if __name__ == "__main__":
    unittest.main()
