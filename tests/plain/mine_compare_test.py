#!/usr/bin/python3
"""./learn compare, as a reader reaches it: by the last line of a failing ./learn verify."""

import re
import shlex
import shutil
import unittest

from reader_folder import ROOT, ReaderTest


class Compare(ReaderTest):
    def next_command(self, chapter):
        report = self.learn("verify", str(chapter), self.folder.name, status=1)
        return shlex.split(report.splitlines()[-1])[1:]

    def first_difference(self, chapter):
        report = self.learn(*self.next_command(chapter), status=1).split("also differs")[0]
        return " ".join(report.split())

    def plant_in_own_words(self, old, new):
        self.copy(10)
        shutil.copy(ROOT / "tests/plain/mine_own_words.txt", self.folder / "raft.h")
        return self.edit(old, new)

    def test_the_command_fails_until_the_line_is_fixed(self):
        self.copy(3)
        place = self.edit("conflict = index <= last_index()", "conflict = index < last_index()")
        command = self.next_command(3)
        self.assertRegex(self.learn(*command, status=1), f"(?s)FAILED: .*{place} .*break safety")
        self.edit("conflict = index < last_index()", "conflict = index <= last_index()")
        self.assertIn("passes now", self.learn(*command))

    def test_bad_arguments_and_an_exercise_with_a_hidden_bug(self):
        self.copy(2)
        mine = f"--mine={self.folder.name}"
        for arguments in ([], ["11", "a_test"], ["2", 'a"test'], ["2", "a", "b"]):
            self.assertIn("needs a chapter", self.learn("compare", *arguments, mine, status=2))
        self.assertIn("need Ada's", self.learn("compare", "6", "a_test", mine, status=2))
        self.assertIn("no test named", self.learn("compare", "2", "a_test", mine, status=2))
        self.edit("#pragma once\n", "// The bug of the exercise 02-election/10-two-leaders is in "
                  "this file.\n#pragma once\n")
        self.assertIn("would give away", self.learn("compare", "2", "a_test", mine, status=2))

    def test_a_crash_leads_back_to_its_cause(self):
        self.copy(4)
        place = self.edit("= reply.match_index + 1;", "= reply.match_index + 5;")
        self.assertRegex(self.first_difference(4), f"a crash.*next_index.* {place} ")

    def test_a_crash_in_a_helper_leads_to_the_condition_that_avoids_it(self) -> None:
        place = self.plant_in_own_words("if (previous < log.start) {",
                                        "if (previous + 1 < log.start) {")
        self.assertRegex(self.first_difference(10),
                         "does not return the book's: sends .*InstallSnapshot.* In your "
                         "send_append_entries, this condition was false. If it is made true, the "
                         f"step finishes, [^:]*: {place} ")

    def test_a_crash_that_comes_once_for_each_follower(self) -> None:
        self.copy(3)
        place = self.edit("    const Index prev = next_index[follower] - 1;\n",
                          "    if (role == Role::leader) std::abort();\n"
                          "    const Index prev = next_index[follower] - 1;\n")
        self.assertRegex(self.first_difference(3),
                         rf"made false in \d of its runs, the step finishes, [^:]*: {place} ")

    def test_an_endless_loop_leads_to_the_condition_that_avoids_it(self) -> None:
        self.copy(2)
        place = self.edit("    bool grant = true;\n",
                          "    if (!voted_for) {\n      for (volatile bool on = true; on;) {}\n"
                          "    }\n    bool grant = true;\n")
        self.assertRegex(self.first_difference(2),
                         f"endless loop.* made false, the step finishes, [^:]*: {place} ")

    def test_a_condition_that_only_skips_the_crashing_work_is_not_blamed(self) -> None:
        self.copy(2)
        place = self.edit("votes.insert(voter);", "votes.insert(outbox.at(7).to);")
        report = self.first_difference(2)
        self.assertRegex(report, f"changes .*votes.* cannot tell which line [^:]*: {place} ")
        self.assertNotIn("this condition", report)

    def test_a_save_is_compared(self):
        self.copy(7)
        place = self.edit("if (term_and_vote(raft) != saved_term_and_vote)",
                          "if (saved_term_and_vote.empty())", "storage.h")
        self.assertRegex(self.first_difference(7), rf"runs save\(\).* {place} ")

    def test_a_stall_in_a_random_run_leads_to_the_condition(self):
        place = self.plant_in_own_words(
            "if (highest > commit_index and log[highest].term == current_term) {",
            "if (highest > commit_index and log[highest].term == current_term and\n"
            "            (current_term == 1 or not configuration().is_joint())) {")
        self.assertRegex(self.first_difference(10),
                         f"In your advance_commit_index, this condition was false.*: {place} ")

    def test_an_omission_is_blamed_on_the_helper_that_does_the_rest_of_the_work(self):
        self.plant_in_own_words("leader = sender;\n        reset_election_timer();",
                                "leader = sender;")
        self.assertIn("Like the book's handle_append_entries, your acknowledgeLeader wrote leader. "
                      "But it did not call reset_election_timer", self.first_difference(10))

    def test_an_omission_is_blamed_on_its_own_step_although_it_does_harm_later(self):
        self.plant_in_own_words("        pending_change = {};\n        transfer_ticks_left",
                                "        transfer_ticks_left")
        self.assertRegex(self.first_difference(10),
                         "a leader in term.*your dropLeaderState .* did not write pending_change")

    def test_a_helper_that_does_one_part_of_the_work_is_not_blamed(self) -> None:
        self.plant_in_own_words(
            "log.push_back(std::move(newEntry));\n        replicate();\n"
            "        advance_commit_index();",
            "store(newEntry);\n        replicate();\n    }\n\n"
            "    void store(const Entry& entry) {\n        log.push_back(entry);")
        self.assertRegex(self.first_difference(10),
                         r"your append wrote log \(in push_back\). But it did not write commit_i")

    def test_a_snapshots_configuration_is_compared_but_not_the_command_of_its_entry(self) -> None:
        self.plant_in_own_words("= configurationAsOf(last_applied);", "= configuration();")
        self.assertRegex(self.first_difference(10), r"runs compact\(\).* log = Log\{last_applied")

    def test_a_conditional_write_leads_to_the_value_that_it_used(self) -> None:
        self.plant_in_own_words("learnCommit(std::min(matched, batch.leader_commit));",
                                "const auto known = std::min(last_index(), batch.leader_commit);\n"
                                "            if (known > commit_index) commit_index = known;")
        self.assertRegex(self.first_difference(10),
                         r"used a value from this line: raft.h:\d+ const auto known")

    def test_a_missing_check_is_shown_in_the_books_code(self) -> None:
        self.plant_in_own_words("isLeader() and has_committed_in_term() and", "isLeader() and")
        self.assertIn("The book's can_read returned early, because of this line: "
                      "if (!has_committed_in_term()) return false;", self.first_difference(10))

    def test_a_condition_is_found_although_the_same_tick_sends_heartbeats(self) -> None:
        place = self.plant_in_own_words(
            "if (not is_quorum(heardFrom)) {",
            "if (not is_majority(heardFrom, configuration().voters) and\n"
            "            not is_majority(heardFrom, configuration().old_voters)) {")
        self.assertIn("In your check_quorum, this condition was false. If it is made true, the "
                      f"difference in role disappears: {place} ", self.first_difference(10))

    def test_a_function_is_found_by_its_work_and_not_by_its_name(self) -> None:
        self.plant_in_own_words("        append(Entry{current_term});\n", "")
        header = self.folder / "raft.h"
        swapped = {"become_leader": "become_follower", "become_follower": "become_leader"}
        header.write_text(re.sub("become_(leader|follower)", lambda name: swapped[name[0]],
                                 header.read_text(encoding="utf-8")), encoding="utf-8")
        self.assertRegex(self.first_difference(10), "Like the book's become_leader, your "
                         r"become_follower wrote \w+. But it did not write log")

    def test_a_function_that_did_nothing_is_known_from_another_step(self) -> None:
        self.plant_in_own_words("send(incoming.from, AppendEntriesReply{false, 0, last_index()});",
                                "")
        self.assertRegex(self.first_difference(10), "In another step, your reject_stale sent .*"
                         "In this one, it did not send AppendEntriesReply")

    def test_without_evidence_the_report_says_so(self) -> None:
        self.plant_in_own_words("start_election(true);", "")
        self.assertRegex(self.first_difference(10),
                         r"cannot tell which .*: raft.h:\d+ void handleTimeoutNow")

    def test_a_handler_that_calls_the_wrong_function(self) -> None:
        place = self.plant_in_own_words("start_election(true);", "start_pre_vote();")
        self.assertIn(f"Your handleTimeoutNow called start_pre_vote here: {place} ",
                      self.first_difference(10))

    def test_a_wrong_write_is_not_called_a_missing_one(self) -> None:
        self.plant_in_own_words("                log.resize(position);\n", "")
        report = self.first_difference(10)
        self.assertIn("your merge wrote log (in push_back). But log ended up with another", report)
        self.assertNotIn("did not write log", report)

    def test_a_missing_return_is_blamed_on_the_function_that_went_on(self) -> None:
        self.plant_in_own_words("            reject_stale(incoming);\n            return;\n", "")
        self.assertIn("The book's receive returned early", self.first_difference(10))

    def test_a_condition_that_also_skips_shared_work_is_not_blamed(self) -> None:
        self.plant_in_own_words(
            "ticks_since_contact[peer] = 0;\n        lost_entries.erase(peer);\n"
            "        const auto madeProgress = answer.match_index > match_index[peer];",
            "if (not peers().contains(peer)) return;\n"
            "ticks_since_contact[peer] = 0;\nlost_entries.erase(peer);\n"
            "match_index[peer] = answer.match_index;\nconst auto madeProgress = true;")
        report = self.first_difference(10)
        self.assertIn("Your handle_success went on to this line, which wrote match_index", report)
        self.assertNotIn("this condition", report)

    def test_a_correct_line_that_uses_an_unprepared_variable_comes_second(self) -> None:
        self.plant_in_own_words("        next_index.insert_or_assign(peer, log.size());\n", "")
        self.edit("        next_index.clear();\n", "")
        self.edit("previous = next_index[peer] - 1;", "next = next_index[peer];")
        self.edit("if (previous < log.start) {", "if (next <= log.start) {")
        self.edit("const auto stop =", "const auto previous = next - 1;\nconst auto stop =")
        self.assertRegex(self.first_difference(10),
                         r"your (become_leader|startTracking) .* did not write next_index before")

    def test_a_negated_condition_may_crash_or_loop(self) -> None:
        self.plant_in_own_words("append(Entry{current_term});",
                                "if (role != Role::leader) std::abort();\n"
                                "if (role != Role::leader) for (volatile int i = 1; i;) {}")
        self.assertRegex(self.first_difference(10), "your become_leader .* did not write log")


if __name__ == "__main__":
    unittest.main()
