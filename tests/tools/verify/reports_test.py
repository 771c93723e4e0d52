"""What `./learn verify` tells a reader, run from a copy of only the files that it needs."""

import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from mutants import CHAPTERS, ROOT, TolerantEditor, code_edit, finished, keyed, page_of
from plain_declarations import SourceFile

VOTE = "    bool grant = true;\n"  # in handle_request_vote
VOTE_TEST = "FAILED: a server votes for one candidate per term"
VOTE_SECTION = r'Reread: +"One vote per term" in .*/02-election/chapter.md'


class Reports(unittest.TestCase):
    def setUp(self):
        top = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.book, self.folder, self.scratch = top / "a book", top / "my [raft]", top / "tmp"
        for name in ("code/tools/learn", "code/plain", "code/tools/verify"):
            shutil.copytree(ROOT / name, self.book / name)
        for file in (ROOT / "learn", ROOT / "code/chapter_versions.txt",
                     ROOT / "exercises/tutor/crash_handler.cpp",
                     ROOT / "code/tools/cli/plain_files.sh", *map(page_of, CHAPTERS)):
            (self.book / file.relative_to(ROOT)).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, self.book / file.relative_to(ROOT))
        self.learn = top / "link"
        self.learn.symlink_to(self.book / "learn")
        self.folder.mkdir()
        self.scratch.mkdir()

    def write(self, chapter, name=None, old="", new=""):
        for file, text in finished(chapter).items():
            if file == name:
                self.assertIn(old, text)
                text = text.replace(old, new)
            (self.folder / file).write_text(text, encoding="utf-8")

    def start(self, *arguments, **variables):
        return subprocess.Popen(
            [self.learn, "verify", *map(str, arguments)], cwd=self.folder, encoding="utf-8",
            env=os.environ | {"TMPDIR": str(self.scratch)} | variables, start_new_session=True,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def running(self, process):
        """The commands in the process's session, without those that have ended."""
        table = subprocess.run(["ps", "-o", "stat=,comm=", "-s", str(process.pid)],
                               capture_output=True, encoding="utf-8").stdout
        return [line.split()[1] for line in table.splitlines() if not line.startswith("Z")]

    def finish(self, process, status):
        output = process.communicate()[0]
        self.assertEqual(process.returncode, status, output)
        self.wait_until(lambda: not self.running(process))
        self.assertEqual(list(self.scratch.iterdir()), [])
        return output

    def wait_until(self, condition):
        end = time.monotonic() + 300
        while not condition():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.1)

    def expect_report(self, chapter, *patterns, **variables):
        output = self.finish(self.start(chapter, **variables), 1)
        for pattern in patterns:
            self.assertRegex(output, pattern)
        self.assertLess(len(output.splitlines()), 28, output)
        return output

    def test_files_from_windows_pass_without_git_and_stay_unchanged(self):
        self.write(2, "raft.h", VOTE, VOTE + "    try { throw 1; } catch (int) {}\n")
        for file in self.folder.iterdir():
            file.write_bytes(b"\xef\xbb\xbf" + file.read_bytes().replace(b"\n", b"\r\n"))
        before = {file: file.read_bytes() for file in self.folder.iterdir()}
        output = self.finish(self.start(2, "../my [raft]"), 0)
        self.assertRegex(output, r"\nAll \d+ tests of chapter 2 passed\.\n\Z")
        self.assertIn("\n  raft.h: Server::handle_request_vote\n", output)
        self.assertNotIn("main.cpp:", output)
        self.assertEqual({file: file.read_bytes() for file in self.folder.iterdir()}, before)
        self.assertFalse((self.book / "build").exists())

    def test_bad_arguments(self):
        for arguments, error in (([], "the chapter is missing"), ([1], "no tests for chapter '1'"),
                                 ([14], "'14'"), (["two"], "'two'"), ([2, "x"], "not a folder"),
                                 ([2, ""], "not a folder"), ([2, ".", "y"], "argument 'y'")):
            output = self.finish(self.start(*arguments), 2)
            self.assertRegex(output, rf"\A.*verify: .*{error}.*\nUsage: .*\n\Z")

    def test_the_earliest_rule_comes_first_with_its_facts_and_a_next_command(self):
        self.write(3, "raft.h", "voted_for != candidate", "false")
        file = self.folder / "raft.h"
        file.write_bytes(file.read_bytes().replace(b"if (conflict) log", b"if (false) log"))
        self.expect_report(3, VOTE_TEST, VOTE_SECTION,
                           "then RequestVote from S2, term 1\n +then RequestVote from S3, term 1\n",
                           "vote in term 1 .*\n +Expected: 2\n +Got: +3\n",
                           'fails too,\n.* about "Conflicting entries"',
                           "raft.h: Server::handle_request_vote, Server::handle_append_entries\n",
                           r"\n  \S+/link compare 3 a_server_votes_for_one_\w+ --mine=\.\n\Z")

    def test_a_broken_rule_is_not_called_a_choice(self):
        self.write(5, "raft.h", "last_log_term > log", "last_log_term < log")
        output = self.expect_report(5, 'Reread: +"The election restriction"', "--mine")
        self.assertNotIn("Another design", output)

    def test_another_design_gets_the_facts_and_a_comparison(self):
        self.write(5, "raft.h", " && ticks < settings.election_timeout_min", ".has_value()")
        self.expect_report(5, "Another design may be correct",
                           "then AppendEntries from S2, .*\n +then 150 ticks\n +then RequestVote",
                           r"/link compare 5 \w+ --mine=\.\n\Z")

    def test_a_program_in_other_words_gets_no_list_of_differences(self):
        self.write(2, "raft.h", " {\n    ", " {\n    ;")
        self.assertNotIn("differ", self.finish(self.start(2), 0))

    def test_slow_timeouts_and_other_random_numbers_pass_with_a_note_about_main(self):
        self.write(2, "raft.h", "min = 150;\n  unsigned election_timeout_max = 300;",
                   "min = 1000;\n  unsigned election_timeout_max = 2000;")
        file = self.folder / "raft.h"
        file.write_bytes(file.read_bytes().replace(b"minstd_rand", b"mt19937"))
        self.assertRegex(self.finish(self.start(2), 0), r"Note: main.cpp .*\n.*calls of run")

    def test_a_step_that_a_rule_demands(self):
        self.write(5, "raft.h", "votes.insert(voter);",
                   "if (configuration().includes(id)) votes.insert(voter);")
        self.expect_report(5, r"then RequestVoteReply from S\d",
                           r"whether S\d becomes the leader\n +Expected: yes, because it has",
                           'Reread: +"Removing the leader" in .*/05-membership/')

    def test_a_difference_that_leaves_a_cluster_without_a_leader_is_not_called_a_choice(self):
        self.write(5, "raft.h", "return !is_leaving;", "return true;")
        output = self.expect_report(5, r"tick \d+: S\d is changing the voters to ",
                                    r"no leader, although S\d could win; S\d is not asked",
                                    "Hint: .*\n +A server starts elections until its removal",
                                    'Reread: +"Removing the leader" in .*/05-membership/')
        self.assertNotIn("Another design", output)

    def test_a_difference_that_fails_an_earlier_chapters_test_is_not_called_a_choice(self):
        self.write(5, "raft.h", "next_index[follower] <= match + 1", "next_index[follower] <= 1")
        output = self.expect_report(5, "FAILED: late rejections do not stop replication",
                                    "Hint: .*\n +The leader does not repair a follower")
        self.assertNotIn("Another design", output)

    def test_a_missing_typed_file(self):
        self.expect_report(2, "raft.h is missing", 'Reread: +"Messages" in .*/02-election/')

    def test_the_default_folder_is_my_database_unless_this_one_has_a_program(self):
        (self.book / "my/database").mkdir(parents=True)
        self.expect_report(2, "the file .*/a book/my/database/raft.h")
        (self.folder / "raft.h").touch()
        self.expect_report(2, r"the file .*/my \[raft\]/main.cpp")

    def test_a_missing_copied_file(self):
        self.write(7)
        (self.folder / "text.h").unlink()
        self.expect_report(7, "text.h is missing", r"cp .*/code/plain/cluster/text.h .*my\\ ",
                           'Reread: +"Setting up" in .*/06-cluster/')

    def test_a_copied_file_from_an_earlier_chapter(self):
        self.write(12)
        (self.folder / "network.h").write_text(finished(11)["network.h"], encoding="utf-8")
        self.expect_report(12, "copies network.h, but yours is different",
                           "cp .*/code/plain/security/network.h ", CXX="g++ -fsyntax-only")

    def test_a_compile_error(self):
        self.write(2, "raft.h", VOTE, VOTE + "    std::vector<int>().push_back(request);\n")
        self.expect_report(2, r"\n +raft.h:\d+:\d+: error: 'request' was not declared",
                           r"\| +std::vector<int>",
                           '"Starting an election" in .*, which shows handle_request_vote')

    def test_a_function_that_only_the_tests_call_is_missing(self):
        self.write(2, "raft.h", "start_election", "begin_election")
        self.expect_report(2, "no member named 'start_election'", "Test: +several.*servers.h",
                           '"Starting an election" in .*, which shows start_election',
                           CXX="g++ -fsyntax-only")

    def test_an_index_out_of_range_without_the_comparison(self):
        self.write(2, "raft.h", VOTE, VOTE + "    grant = outbox[7].term > 0;\n")
        output = self.expect_report(2, VOTE_TEST, "a crash: an index is out of range",
                                    VOTE_SECTION, RAFT_VERIFY_COMPARE="no")
        self.assertNotRegex(output, "handle_request_vote|--mine")

    def line_of(self, name, text):
        lines = (self.folder / name).read_text(encoding="utf-8").splitlines()
        return rf"at .*/my \[raft\]/{name}:{1 + [text in line for line in lines].index(True)}\n"

    def test_a_crash_names_its_line_and_the_section_of_its_function(self):
        self.write(2, "raft.h", "    votes.insert(voter);\n", "    votes.insert(outbox[7].to);\n")
        self.expect_report(2, "a crash: an index", self.line_of("raft.h", "outbox[7]"),
                           'Reread: +"Counting votes" .*, which shows handle_request_vote_reply')

    def test_a_crash_in_the_readers_own_function_does_not_name_its_callers_section(self) -> None:
        self.write(2, "raft.h", "    votes.insert(voter);\n",
                   "    count();\n  }\n  void count() {\n    votes.insert(outbox[7].to);\n")
        output = self.expect_report(2, self.line_of("raft.h", "outbox[7]"))
        self.assertNotIn("Reread", output)

    def test_a_crash_of_the_program_names_its_line(self):
        self.write(2, "main.cpp", "  Cluster cluster;\n",
                   "  Cluster cluster;\n  cluster.crash(std::optional<unsigned>().value());\n")
        self.expect_report(2, self.line_of("main.cpp", ".value()"), r"/link verify 2 \.\n\Z")

    def test_an_endless_loop(self):
        self.write(2, "raft.h", VOTE, VOTE + "    for (volatile bool on = true; on;) {}\n")
        self.expect_report(2, VOTE_TEST, "an endless loop", self.line_of("raft.h", "volatile"),
                           "which shows handle_request_vote")

    def test_a_hang(self):
        self.write(2, "raft.h", VOTE, VOTE + "    pause();\n")
        self.expect_report(2, VOTE_TEST, "a hang", VOTE_SECTION, RAFT_VERIFY_TIMEOUT="3",
                           CXX="g++ -include unistd.h")

    def test_ctrl_c_stops_the_programs(self):
        signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it
        started = self.folder.parent / "started"
        self.write(2, "main.cpp", "  Cluster cluster;\n",
                   f'  Cluster cluster;\n  std::fopen("{started}", "w");\n  pause();\n')
        process = self.start(2, CXX="g++ -include unistd.h")
        self.wait_until(lambda: started.exists() or process.poll() is not None)
        self.assertEqual(self.running(process).count("main"), 3)  # runner, test and program
        os.killpg(process.pid, signal.SIGINT)
        self.finish(process, 130)


class Differences(unittest.TestCase):
    def differences(self, book, reader):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "a").write_text(book, encoding="utf-8")
        (folder / "b").write_text(reader, encoding="utf-8")
        return subprocess.check_output(
            ["awk", "-f", ROOT / "code/tools/verify/differences.awk", "side=book", "a",
             "side=reader", "b"],
            cwd=folder, env=os.environ | {"LC_ALL": "C"}, encoding="utf-8").splitlines()

    def test_comments_spacing_order_and_additions_do_not_count(self):
        self.assertEqual(self.differences(
            "struct S {\n  int f(int) { return a + 1; }  // don't\n  void f() {}\n};\n",
            "struct S\n{ public: void f(){}; int g; int f(int /* }\n */)\n{return a+1;} };"), [])

    def test_a_string_is_compared_exactly(self):
        self.assertEqual(self.differences('auto a = "} // "; int b;', 'auto a = "} //"; int b;'),
                         ["a"])

    def test_every_function_of_the_final_program_is_found(self):
        for name, text in finished(13).items():
            if name.endswith((".h", ".cpp")):
                functions = {f"{each.name} (missing)" for overloads in
                             SourceFile(text.splitlines()).by_name.values() for each in overloads
                             if each.is_function and "~" not in each.name}
                self.assertEqual(functions - set(self.differences(text, "")), set(), name)


class Sources(unittest.TestCase):
    def test_every_named_heading_is_in_its_chapter(self):
        sections = [found for file in (ROOT / "code/tools/verify").glob("*.h") for found in
                    re.findall(r'(?i)section[({](\d+), "(.*?)"', file.read_text(encoding="utf-8"))]
        self.assertEqual({int(chapter) for chapter, _ in sections}, set(CHAPTERS))
        for chapter, heading in sections:
            text = page_of(int(chapter)).read_text(encoding="utf-8")
            self.assertIn(heading, re.findall(r"(?m)^###? (.*)", text), f"chapter {chapter}")

    def test_each_chapter_runs_its_tests_after_its_last_edit(self):
        for chapter in CHAPTERS:
            text = page_of(chapter).read_text(encoding="utf-8")
            _, command, rest = text.rpartition(f"$ ../../learn verify {chapter}\n")
            self.assertTrue(command, f"chapter {chapter}")
            self.assertNotRegex(rest, r"(lines|new code|a new file)</sub>|\$ cp \S+/code/plain/")

    def test_a_listing_that_does_not_fit_is_applied_as_far_as_possible(self):
        file = SourceFile(["", "void f() {", "  a();", "  c();", "  d();", "}"])
        rows = code_edit.parse([" void f() {", "   // ...", "   b();", "-  c();", "+  e();",
                                "   // ...", " }"])
        self.assertRaises(LookupError, code_edit.apply, file, rows)
        editor = TolerantEditor(file, rows, file)
        editor.edit_scope([], keyed(editor.old.file.top_level), keyed(editor.new.file.top_level), 0)
        self.assertEqual(editor.file.lines, ["", "void f() {", "  a();", "  e();", "  d();", "}"])


if __name__ == "__main__":
    unittest.main()
