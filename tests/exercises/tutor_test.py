#!/usr/bin/python3
"""The tutor, piece by piece, and as its user meets it."""

import contextlib
import fcntl
import io
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from small_house import ROOT, House

sys.path.insert(0, str(ROOT / "exercises/tutor"))

import commands  # noqa: E402
import game  # noqa: E402
import heard  # noqa: E402
import look  # noqa: E402
import program  # noqa: E402
import progress  # noqa: E402
import setting  # noqa: E402
import verdict  # noqa: E402
from exercise import BadExercise, all_exercises, load  # noqa: E402
from extension import patched  # noqa: E402
from parts import PARTS  # noqa: E402


class Progress(unittest.TestCase):
    def test_what_is_written_is_read_back(self):
        for said in (progress.Progress(started=True),
                     progress.Progress(True, "2026-11-24", 2, True, 5210)):
            self.assertEqual(progress.parsed(progress.words(said)), said)

    def test_a_line_that_was_mended_by_hand_may_say_things_in_another_order(self):
        found = progress.parsed("  hints 2   solved   2026-01-02")
        self.assertEqual(found, progress.Progress(True, "2026-01-02", 2))

    def test_what_is_not_understood_is_no_progress(self):
        for said in ("", "done", "solved", "solved yesterday", "solved 2026-01-02 well", "hints x"):
            self.assertIsNone(progress.parsed(said), said)


class Looks(unittest.TestCase):
    def page(self, text, columns=40):
        with mock.patch.dict(os.environ, {"COLUMNS": str(columns)}):
            return look.page(text)

    def test_paragraphs_are_wrapped_and_code_is_not(self):
        long = "word " * 30
        shown = self.page(f"{long}\n\n```text\n{long}\n```\n")
        text, code = shown.split("\n\n")
        self.assertLessEqual(max(map(len, text.splitlines())), 40)
        self.assertEqual(code.strip(), long.strip())

    def test_on_a_terminal_the_list_ends_with_the_current_chapter(self):
        book = mock.Mock(now="04-safety/18-longest-log", of=lambda _: progress.Progress())
        with contextlib.redirect_stdout(io.StringIO()) as screen:
            screen.isatty = lambda: True
            commands.list_all(all_exercises(), book, "")
        self.assertRegex(" ".join(screen.getvalue().splitlines()[-20:]),
                         r"Part I: 0 of \d+ exercises solved.* 4a .* 4f .*4b is next")

    def test_progress_is_counted_by_part_and_optional_exercises_separately(self):
        exercises = all_exercises()
        solved = ("2b", "4.2", "7a", "10a")
        book = mock.Mock(now="", of=lambda one: progress.Progress(
            solved="2027-01-02" if getattr(one, "label", "") in solved else ""))
        with contextlib.redirect_stdout(io.StringIO()) as screen:
            commands.list_all(exercises, book, "")
        _, *parts = re.split(r"(?m)^(?=Part )", screen.getvalue().split("More exercises")[0])
        sizes = [part.count(" min\n") for part in parts]
        self.assertEqual([part.splitlines()[0] for part in parts], [
            f"Part I: 1 of {sizes[0]} exercises solved, and 1 optional.",
            f"Part II: 2 of {sizes[1]} exercises solved.",
            f"Part III: 0 of {sizes[2]} exercises solved.",
            f"Part IV: 0 of {sizes[3]} exercises solved."])
        storage = next(one for one in exercises if one.label == "7a")
        self.assertRegex(commands.what_next(storage, book, exercises, keys=False), "^Part II: 2 of")

    def test_the_parts_are_those_of_the_table_of_contents(self):
        contents = (ROOT / "chapters/README.md").read_text(encoding="utf-8")
        listed = {title: [int(number) for number in re.findall(r"(?m)^(\d+)\. ", text)]
                  for title, text in re.findall(r"(?ms)^## (Part \w+):(.*?)(?=^## )", contents)}
        self.assertEqual({part.title: list(part.chapters) for part in PARTS}, listed)

    def test_items_hang_together(self):
        shown = self.page("- one " + "word " * 12 + "\n- two")
        self.assertRegex(shown, r"(?m)\A- one .*\n  word")
        self.assertTrue(shown.endswith("\n- two"))

    def test_a_command_stays_on_one_line(self):
        text = "x " * 30 + "'./learn exercise watch 2.2' or `log.term_at(index) == term`"
        lines = look.page(text).splitlines()
        self.assertTrue(any("'./learn exercise watch 2.2'" in line for line in lines), lines)
        self.assertTrue(any("`log.term_at(index) == term`" in line for line in lines), lines)

    def test_links_and_emphasis_are_shown_as_words(self):
        self.assertEqual(self.page("**At** *most* [one](http://x) `x=1`"), "At most one `x=1`")

    def test_a_table_keeps_its_columns_and_wraps_the_widest(self):
        table = ("| | Meaning |\n|---|:-:|\n| **one** | The leader's log, and the term of each "
                 "entry. |\n| `a \\| b` | |")
        self.assertEqual(self.page(table).splitlines(), [
            "         Meaning",
            "───────  " + "─" * 31,
            "one      The leader's log, and the term",
            "         of each entry.",
            "`a | b`"])

    def test_every_exercise_fits_80_columns(self):
        for exercise in all_exercises():
            for text in (exercise.goal(), exercise.text("discussion.md"), *exercise.hints()):
                for line in self.page(text, 80).splitlines():
                    self.assertNotRegex(line, r"\| ?---", exercise.name)
                    if not line.startswith("    ./learn "):    # stays whole, to be copied
                        self.assertLessEqual(len(line), 80, f"{exercise.name}: {line}")

    def test_a_task_names_the_command_for_its_run_and_has_no_stored_text(self):
        goals = {exercise.number: exercise.goal() for exercise in all_exercises()}
        self.assertIn("./learn run exercises/04-safety/04-old-entries/figure-8.raft --transcript\n",
                      goals["4.4"])
        self.assertRegex(goals["4.4"], r"(?s)\n\(b\) S1 .*\nS5 \(leader\): +1:no-op, 2:no-op\n")
        for number, goal in goals.items():
            self.assertNotRegex(goal, r"<!--|<details>|!\[|```\{", number)

    def test_a_link_to_the_manual_shows_its_file(self):
        self.assertEqual(self.page("See [this](../../docs/a.md)."), "See this (docs/a.md).")
        self.assertEqual(self.page("See [this](/docs/a.md#b)."), "See this (docs/a.md).")


class TheCompiler(unittest.TestCase):
    """What is told of its words."""

    OWN = "my/01-a/01-b/b.h:2:69: {}: expected ;\n    2 | int x\n      |      ^\n"
    TEST = ("In file included from /usr/include/gtest/gtest.h:67,\n"
            "exercises/01-a/01-b/test.cpp:5:3: error: not declared\n    5 |   b();\n")

    def test_errors_in_the_readers_file_come_before_all_others(self):
        said = verdict.compiler_words("[1/2] g++\n" + self.TEST + self.OWN.format("error"))
        self.assertTrue(said.endswith("expected ;\n    2 | int x\n      |      ^"), said)
        self.assertNotIn("gtest", said)
        self.assertNotIn("not declared", said)

    def test_the_readers_file_is_known_from_wherever_the_compiler_stands(self):
        said = verdict.compiler_words("../" + self.OWN.format("error"))
        self.assertIn("Your file doesn't compile:\n\nmy/01-a", said)

    def test_what_it_said_is_known_as_long_as_it_has_nothing_new_to_say(self):
        with tempfile.TemporaryDirectory() as folder, \
                mock.patch.object(verdict, "BUILD", Path(folder)):
            first = "[1/2] Building CXX object a\n" + self.OWN.format("warning")
            self.assertEqual(verdict.lasting(first, "a"), first)
            self.assertEqual(verdict.lasting("ninja: no work to do.\n", "a"), first)
            mended = "[1/2] Building CXX object a\n"
            self.assertEqual(verdict.lasting(mended, "a"), mended)

    def test_an_error_of_the_test_is_shown_when_the_readers_file_has_none(self):
        said = verdict.compiler_words(self.TEST + self.OWN.format("warning"))
        self.assertIn("The tests don't compile against your file", said)
        self.assertIn("test.cpp:5:3: error: not declared\n    5 |   b();", said)

    def test_warnings_about_the_readers_file_are_counted_and_the_first_is_shown(self):
        one = self.OWN.format("warning")
        self.assertEqual(verdict.warnings_in("x.h:1:1: warning: no\n"), "")
        self.assertTrue(verdict.warnings_in(one).startswith("Compiler warning:\n  my/"))
        self.assertIn("First of 2 compiler warnings:", verdict.warnings_in(one + one))

    def test_a_program_that_ends_in_the_middle_names_the_test(self):
        said = "… One\n✓ One\n… Two\n"
        self.assertEqual(verdict.tests_told(said), "✓ One")
        for code, told in ((-11, "Your program crashed with a segmentation fault"),
                           (-24, "Your program exceeded its CPU time limit"),
                           (-9, "Your program was killed because it hung"),
                           (0, "Your program exited with code 0"),
                           (1, "Your program exited with code 1")):
            self.assertIn(f"✗ Two\n  {told}",
                          verdict.ended_early(program.Done(code, heard.Heard(), said)))
        whole = program.Done(1, heard.Heard(), said + program.END + "\n")
        self.assertEqual(verdict.ended_early(whole), "")
        self.assertEqual(verdict.tests_told(whole.report), "✓ One")


class WhatIsPrinted(unittest.TestCase):
    """By a reader's program: as much as a page holds, and nothing that a terminal obeys."""

    def printed(self, script):
        return program.perform(["sh", "-c", script], program.LIMITS).printed

    def test_a_few_lines_are_shown_as_they_are(self):
        self.assertEqual(self.printed("echo one; echo two >&2").shown(), "one\ntwo")

    def test_of_many_lines_the_first_and_the_last_are_shown(self):
        for many in (100, 30000):
            lines = self.printed(f"seq {many}").shown().splitlines()
            self.assertEqual(len(lines), 2 * heard.SOME + 1)
            self.assertEqual((lines[0], lines[-1]), ("1", str(many)))
            self.assertEqual(lines[heard.SOME], f"... {many - 2 * heard.SOME} lines ...")

    def test_a_print_in_a_loop_that_never_stops_is_ended_and_takes_no_memory(self):
        done = program.perform(["sh", "-c", "while :; do echo again; done"],
                               program.Limits(1, 1 << 30))
        self.assertTrue(done.looped)
        self.assertLess(len(done.printed.text), 4 * heard.KEPT)
        self.assertIn("lines ...\nagain", done.printed.shown())

    def test_what_a_terminal_would_obey_is_text(self):
        self.assertEqual(self.printed(r"printf '\033[2Jred\a\tend\377'").shown(),
                         "\\x1b[2Jred\\x07\tend\N{REPLACEMENT CHARACTER}")

    def test_a_long_line_is_cut(self):
        shown = self.printed("head -c 5000 /dev/zero | tr '\\0' x").shown()
        self.assertEqual(shown, "x" * heard.LONGEST + " ...")

    def test_a_report_is_apart_from_what_is_printed(self):
        done = program.perform(["bash", "-c", "echo mine; echo ok >&$EXERCISE_REPORT"])
        self.assertEqual((done.printed.text, done.report), ("mine\n", "ok\n"))


class TheSetting(unittest.TestCase):
    def test_an_editor_is_told_of_folders_that_there_are(self):
        for flag in setting.FLAGS:
            if flag.startswith("-I../"):
                self.assertTrue((ROOT / flag[5:]).is_dir(), flag)

    @unittest.skipUnless(shutil.which("clangd-22"), "clangd-22 is not installed")
    def test_clangd_finds_no_error_in_the_largest_starter(self):
        with tempfile.TemporaryDirectory() as folder:
            house = Path(folder)
            for name in ("code", "exercises"):
                (house / name).symlink_to(ROOT / name)
            (house / "my/own-raft").mkdir(parents=True)
            (house / "my/compile_flags.txt").write_text("\n".join(setting.FLAGS), encoding="utf-8")
            file = house / "my/own-raft/own_raft.h"
            shutil.copyfile(ROOT / "exercises/own-raft/starter/own_raft.h", file)
            said = subprocess.run(["clangd-22", f"--check={file}"], capture_output=True,
                                  encoding="utf-8")
            # It complains, too, when one of its tools for rewriting has nothing to do.
            errors = [line for line in said.stderr.splitlines()
                      if line.startswith("E[") and "tweak:" not in line]
            self.assertEqual(errors, [])

    def test_a_name_is_looked_up_only_in_the_included_headers(self):
        starter = load(ROOT / "exercises/12-security/03-may-i").starter
        self.assertEqual([*setting.homes_of_types(starter)], ["code/raftd/store/requests.h"])

    def test_each_name_that_a_starter_takes_from_the_house_has_a_home(self):
        for exercise in (e for e in all_exercises() if e.in_cpp):
            used = set(re.findall(r"\braft::(?:(?:storage|store)::)?(\w+)\b(?!;)",
                                  exercise.starter.read_text(encoding="utf-8")))
            found = [name for names in setting.homes_of_types(exercise.starter).values()
                     for name in names]
            self.assertEqual(sorted(found), sorted(used), exercise.name)


class TheProgram(unittest.TestCase):
    def test_its_headline_is_left_out_and_its_commands_are_the_readers(self):
        told = program.as_told("FAILED  my/hunt.raft  1 failure\n\n"
                               "my/hunt.raft:3:1: " + "what was found instead " * 4 + "\n"
                               "    3 | note \"" + "as long as it is " * 6 + "\"\n\n"
                               "To see it again:\n  raft run my/hunt.raft --bug b\n\n")
        self.assertNotIn("FAILED", told)
        self.assertTrue(told.endswith("\n  ./learn run my/hunt.raft --bug b"))
        too_long = [line for line in told.splitlines() if len(line) > look.width()]
        self.assertEqual([line[:6] for line in too_long], ["    3 "])


class Rules(unittest.TestCase):
    """Of games: what the tutor reads before it runs anything."""

    def test_a_game_counts_faults_and_refuses_other_moves(self):
        rules = {"opening": "servers 5\nseed 6", "faults": 2, "seconds": 10}
        begun = "servers 5\nseed 6\n"
        self.assertEqual(game.refusal(rules, begun + "crash S1\nrestart S1\ncrash S2\n"), "")
        self.assertIn("limit is 2", game.refusal(rules, begun + "crash S1\n" * 3))
        self.assertIn("'timeout' isn't allowed", game.refusal(rules, begun + "timeout S1\n"))
        self.assertIn("must begin with", game.refusal(rules, "servers 5\nseed 7\n"))


class Turn(unittest.TestCase):
    def test_two_builds_never_run_in_one_folder(self):
        script = "import program\nwith program.turn(): print('mine', flush=True)"
        with program.turn():
            other = subprocess.Popen([sys.executable, "-B", "-c", script], encoding="utf-8",
                                     cwd=Path(program.__file__).parent, stdout=subprocess.PIPE)
            self.assertIn("Waiting for another ./learn", other.stdout.readline())
            self.assertIsNone(other.poll())
        self.assertEqual(other.communicate(timeout=60)[0], "mine\n")

    def test_what_was_begun_in_a_turn_keeps_it(self):
        with program.turn() as lock:
            begun = subprocess.Popen(["sleep", "1"], pass_fds=[lock])
        again = os.open(program.ROOT, os.O_RDONLY)
        self.addCleanup(os.close, again)
        with self.assertRaises(BlockingIOError):
            fcntl.flock(again, fcntl.LOCK_EX | fcntl.LOCK_NB)
        begun.wait()


class Silence(unittest.TestCase):
    """The score of a game, from events."""

    SERVERS = ("S1", "S2", "S3")

    def led_from(self, t):
        return {"t": t, "kind": "role_changed", "server": "S1", "role": "leader"}

    def silences(self, *events):
        return game.silence(self.SERVERS, events, 1000)

    def test_it_ends_when_somebody_leads_and_begins_when_the_leader_stops(self):
        crash = {"t": 600, "kind": "crashed", "server": "S1"}
        self.assertEqual(self.silences(self.led_from(200), crash), ([(0, 200), (600, 1000)], None))

    def test_a_leader_that_does_not_hear_a_majority_leads_nobody(self):
        five = ("S1", "S2", "S3", "S4", "S5")
        cuts = [{"t": 300, "kind": "link_cut", "from": s, "to": "S1"} for s in five[1:4]]
        self.assertEqual(game.silence(five, [self.led_from(200), *cuts], 1000),
                         ([(0, 200), (300, 1000)], None))
        mended = [{**cut, "t": 400, "kind": "link_mended"} for cut in cuts]
        self.assertEqual(game.silence(five, [self.led_from(200), *cuts, *mended], 1000),
                         ([(0, 200), (300, 400)], None))

    def test_without_a_majority_that_hears_each_other_the_game_is_over(self):
        stops = [{"t": 400, "kind": "crashed", "server": s} for s in ("S2", "S3")]
        self.assertEqual(self.silences(self.led_from(200), *stops), ([], 400))

    def test_healing_and_partitions_replace_earlier_cuts(self):
        split = {"t": 300, "kind": "partitioned", "groups": [["S1"], ["S2", "S3"]]}
        heal = {"t": 500, "kind": "healed"}
        self.assertEqual(self.silences(self.led_from(200), split, heal),
                         ([(0, 200), (300, 500)], None))


class InTheTerminal(unittest.TestCase):
    def setUp(self):
        self.house = House()
        self.addCleanup(self.house.close)

    def test_the_list_fits_the_page_and_names_the_next_one(self):
        for columns in (60, 80):
            said = self.house.tutor(columns=columns).stdout
            self.assertLessEqual(max(map(len, said.splitlines())), columns)
            self.assertIn("▸ 1a", said)

    def test_an_exercise_is_found_by_number_name_and_part_of_it(self):
        for word in ("3b", "3.1", "who-knows", "03-replication/01-who-knows", "01-who-knows"):
            self.assertIn("3b  Track what each", self.house.tutor("start", word).stdout)
        self.assertIn("unknown exercise 'x'", self.house.tutor("start", "x").stderr)
        self.assertRegex(self.house.tutor("start", "0").stderr, r"'0' matches .*: 1a \(.*, 2b")

    def test_next_follows_the_labels_and_leaves_the_other_exercises_for_last(self):
        for name in ("03-replication/12-next-index", "02-election/08-two-yeses"):
            shutil.copytree(ROOT / "exercises" / name, self.house.root / "exercises" / name)
        self.assertRegex(self.house.tutor().stdout, r"(?s) 2b .* 3a .* 3b .*More exercises.* 2\.8 ")
        self.house.tutor("start", "2.8")
        self.assertEqual([self.house.tutor("next").stdout.split()[0] for _ in range(4)],
                         ["2b", "3a", "3b", "1a"])

    def test_an_unknown_command_is_told_what_exists(self):
        done = self.house.tutor("strat")
        self.assertEqual(done.returncode, 2)
        self.assertIn("did you mean 'start'?", done.stderr)
        self.assertIn("commands are list, start", self.house.tutor("xyzzy").stderr)

    def test_an_exercise_without_a_command_is_begun(self):
        self.assertIn("3b  Track what each", self.house.tutor("3.1").stdout)
        self.assertIn("3b  Track what each", self.house.tutor("who-knows").stdout)
        self.assertIn("16  Random runs", self.house.tutor("own-raft").stdout)

    def test_what_is_too_much_is_refused(self):
        for words, told in ((("run", "2.3", "3.1"), "unexpected '3.1'"),
                            (("list", "2.3"), "takes no arguments"),
                            (("check", "2b"), "'./learn exercise run 2b'"),
                            (("hint", "2.3", "--sanitize"), "unexpected '--sanitize'"),
                            (("reset", "own-raft", "now"), "unexpected argument 'now'")):
            done = self.house.tutor(*words)
            self.assertEqual(done.returncode, 2, words)
            self.assertIn(told, done.stderr)

    def test_help_is_given_wherever_it_is_asked_for(self):
        self.assertIn("EXERCISE is a label", self.house.tutor("run", "--help").stdout)
        self.assertIn("--sanitize", self.house.tutor("run", "own-raft", "-h").stdout)

    def test_a_line_of_the_progress_that_makes_no_sense_is_told_kept_and_counts_for_nothing(self):
        self.house.tutor("start", "1.2")
        for junk in ("02-election/03-split-vote solved at last", "02-election/03-split solved "
                     "2026-01-02", "now 9.9"):
            self.house.progress.write_text(f"# mine\n{junk}\n", encoding="utf-8")
            done = self.house.tutor()
            self.assertIn(f"my/progress.txt:2: '{junk}'", " ".join(done.stderr.split()))
            self.assertIn("0 of 3 exercises solved", done.stdout)
            self.house.tutor("hint", "1.2")
            self.assertIn(f"{junk}\n", self.house.progress.read_text(encoding="utf-8"))

    def test_an_exercise_says_how_hard_it_is_and_what_teaches_it(self):
        said = " ".join(self.house.tutor("start", "1.2").stdout.split())
        self.assertIn("Difficulty ★☆☆", said)
        self.assertIn('see chapter 1, "Primary-backup and split brain"', said)

    def test_the_list_uses_the_chapter_titles_of_the_book(self):
        (self.house.root / "chapters").symlink_to(ROOT / "chapters")
        self.assertIn("\n2 Leader election ─", self.house.tutor().stdout)

    def test_only_the_terminal_explains_the_answer_file(self):
        said = " ".join(self.house.tutor("start", "1.2").stdout.split())
        self.assertRegex(said, r"Write each answer after the `=`.* my/\S+/answers\.txt")
        for exercise in all_exercises():
            for name in ("exercise.md", "hints.md", "discussion.md"):
                self.assertNotIn("answers.txt", exercise.text(name), exercise.name)

    def test_an_extension_starts_with_a_whole_program_and_keeps_the_readers_edits(self):
        name = "07-storage/08-save-the-commit-index"
        shutil.copytree(ROOT / "exercises" / name, self.house.root / "exercises" / name)
        (self.house.root / "code").symlink_to(ROOT / "code")
        self.house.tutor("start", "7.8")
        mine = self.house.mine(name)
        for file, origin in (("storage.h", "storage"), ("server.cpp", "storage"),
                             ("disk.h", "cluster"), ("raft.h", "cluster")):
            self.assertEqual((mine / file).read_bytes(),
                             (ROOT / "code/plain" / origin / file).read_bytes())
        (mine / "storage.h").write_text("// edited\n", encoding="utf-8")
        (mine / "wal.h").unlink()
        self.house.tutor("start", "7.8")
        self.assertEqual((mine / "storage.h").read_text(encoding="utf-8"), "// edited\n")
        self.assertTrue((mine / "wal.h").exists())

    def test_a_hunk_must_match_exactly_once(self):
        diff = "--- f\n+++ f\n@@ -70,2 +70,2 @@\n b\n-c\n+d\n"
        self.assertEqual(patched("a\nb\nc\n", diff), "a\nb\nd\n")
        for text in ("a\nb\ncc\n", "a\nb\nc\na\nb\nc\n"):
            self.assertRaises(ValueError, patched, text, diff)

    def test_exercise_7_4_accepts_units_and_the_labels_of_its_picture(self):
        name = "07-storage/04-the-next-sync"
        shutil.copytree(ROOT / "exercises" / name, self.house.root / "exercises" / name)
        self.house.tutor("start", "7.4")
        file = self.house.mine(name) / "answers.txt"
        sheet = file.read_text(encoding="utf-8")

        def run_with(*answers):
            filled = sheet.replace(" =\n", " = {}\n").format(*answers)
            file.write_text(filled, encoding="utf-8")
            return self.house.tutor("run", "7.4")

        wrong = run_with("10 ms", "13ms", "b c", "40s", "4", "40", "a", "no")
        self.assertEqual(wrong.stdout.count("✗"), 3, wrong.stdout)
        self.assertIn("Expected a whole number of ms, but got '40s'.", wrong.stdout)
        right = run_with("10 ms", "20ms", "B, C and D", "t=40", "four", "40 MS", "a", "No.")
        self.assertEqual(right.returncode, 0, right.stdout)

    def test_files_are_read_in_the_encodings_and_line_endings_that_editors_use(self):
        for name, file in (("01-background/02-broken-cable", "answers.txt"),
                           ("02-election/03-split-vote", "task.raft"),
                           ("06-cluster/02-longest-silence", "silence.raft")):
            self.house.solve(name)
            text = (self.house.mine(name) / file).read_text(encoding="utf-8")
            for mark, encoding, newline in (("\ufeff", "utf-8", "\r\n"), ("", "utf-8", "\r"),
                                            ("", "cp1252", "\r\n")):
                (self.house.mine(name) / file).write_text(f"{mark}# Zoë\n{text}", encoding=encoding,
                                                          newline=newline)
                done = self.house.tutor("run", name)
                self.assertEqual(done.returncode, 0, (name, encoding, done.stdout, done.stderr))

    def test_a_python_comment_in_another_code_page_changes_neither_result_nor_file(self):
        self.house.tutor("start", "own-raft", "--language", "python")
        file = self.house.mine("own-raft") / "raft.py"
        raft = (ROOT / "tests/exercises/python/raft.py").read_bytes()
        for comment in ("# Zoë\r\n".encode("cp1252"), b"# coding: latin-1\nZo\xeb = 1\n"):
            file.write_bytes(comment + raft)
            done = self.house.tutor("run", "own-raft", "--level", "1")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            self.assertEqual(file.read_bytes(), comment + raft)

    def test_a_file_in_utf16_gets_one_message_and_is_kept(self):
        for start, name in ((["2.3"], "02-election/03-split-vote/task.raft"),
                            (["own-raft", "--language", "python"], "own-raft/raft.py")):
            self.house.tutor("start", *start)
            file = self.house.root / "my" / name
            content = file.read_text(encoding="utf-8").encode("utf-16")
            file.write_bytes(content)
            done = self.house.tutor("run", start[0])
            self.assertEqual((done.returncode, " ".join(done.stderr.split())),
                             (2, f"exercise: my/{name} is not UTF-8 text. Save it as UTF-8."))
            self.assertEqual(file.read_bytes(), content)

    def test_a_line_of_the_progress_file_keeps_its_bytes(self):
        self.house.tutor("start", "1.2")
        note = "ask Zoë\n".encode("cp1252")
        self.house.progress.write_bytes(self.house.progress.read_bytes() + note)
        self.assertEqual(self.house.tutor("start", "2.3").returncode, 0)
        self.assertIn(note, self.house.progress.read_bytes())

    def test_an_ascii_locale_does_not_crash_the_tutor(self):
        with mock.patch.dict(os.environ, LC_ALL="C", PYTHONCOERCECLOCALE="0", PYTHONUTF8="0"):
            done = self.house.tutor("run", "1.2")
        self.assertEqual(done.stderr, "")
        self.assertIn("✗", done.stdout)

    def test_progress_files_may_have_a_byte_order_mark(self):
        file = self.house.root / "done.json"
        done = {"02-election/03-split-vote": {"solved": "2026-12-20"}}
        file.write_text(json.dumps({"raft-exercises": 1, "exercises": done}), encoding="utf-8-sig")
        self.assertIn("(1 solved)", self.house.tutor("import", file).stdout)
        self.house.progress.write_text(self.house.progress.read_text(encoding="utf-8"),
                                       encoding="utf-8-sig")
        listed = self.house.tutor()
        self.assertEqual(listed.stderr, "")
        self.assertIn("1 of 3 exercises solved", listed.stdout)

    def test_an_editor_is_told_how_a_file_is_compiled(self):
        self.house.tutor("start", "1.2")
        self.assertIn("-std=",
                      (self.house.root / "my/compile_flags.txt").read_text(encoding="utf-8"))

    def test_a_name_that_is_nearly_right_is_told_the_nearest(self):
        self.assertIn("did you mean 2b, split-vote?", self.house.tutor("run", "splt-vote").stderr)
        self.assertIn("chapter 2 has 2.3 to 2.3", self.house.tutor("run", "2.9").stderr)

    def test_without_a_name_the_one_is_meant_that_was_worked_on_last(self):
        self.house.tutor("start", "2.3")
        self.assertIn("2b", self.house.tutor("run").stdout.splitlines()[0])
        self.assertIn("▸ 2b", self.house.tutor().stdout)
        self.assertIn("3b  Track what each", self.house.tutor("next").stdout)
        self.house.solve("03-replication/01-who-knows")
        self.house.tutor("run")
        self.assertIn("1a  Trace", self.house.tutor("start").stdout)

    def test_a_folder_that_cannot_be_written_is_named_and_so_is_a_file_that_is_no_text(self):
        (self.house.root / "my").write_text("no folder", encoding="utf-8")
        done = self.house.tutor("start", "1.2")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, r"(?s)\Aexercise: my.*a\s+writable\s.*\smy/\.\n\Z")
        (self.house.root / "my").unlink()
        mine = self.house.mine("02-election/03-split-vote")
        mine.mkdir(parents=True)
        (mine / "task.raft").write_bytes(b"PK\3\4\0\0\xff\n")
        self.assertIn("task.raft is not UTF-8 text", self.house.tutor("run", "2.3").stderr)

    def test_a_pipe_that_closes_early_is_no_mistake(self):
        for words in ("", "--help", "start 1.2"):
            done = self.house.tutor_through("head -c 1 >/dev/null", words)
            self.assertEqual(done.stderr, "", words)
            done = self.house.tutor_through("true", words)
            self.assertEqual(done.stderr, "", words)

    def test_hints_come_one_by_one_and_then_the_last_again(self):
        heads = [self.house.tutor("hint", "1.2").stdout.splitlines()[0][:11] for _ in range(4)]
        self.assertEqual(heads, ["Hint 1 of 3", "Hint 2 of 3", "Hint 3 of 3", "Hint 3 of 3"])
        self.assertIn("hints 3", self.house.progress.read_text(encoding="utf-8"))
        self.assertIn("That was the last hint. Run './learn exercise solution 1a'",
                      " ".join(self.house.tutor("hint", "1.2").stdout.split()))

    def test_advice_on_the_failed_test_waits_for_the_second_hint(self):
        name = "01-background/01-majority"
        shutil.copytree(ROOT / "exercises" / name, self.house.root / "exercises" / name)
        self.house.tutor("start", "1.1")
        (self.house.mine(name) / ".failed").write_text("A majority is more than half",
                                                       encoding="utf-8")
        self.assertNotIn("Try four servers", self.house.tutor("hint", "1.1").stdout)
        said = self.house.tutor("hint", "1.1").stdout
        self.assertRegex(said, r"(?s)\AHint 2 of 3.*A majority is more than half.*Try four servers")

    def test_the_starter_is_not_solved_and_the_solution_is_and_that_is_kept(self):
        self.assertEqual(self.house.tutor("run", "1.2").returncode, 1)
        self.house.solve("01-background/02-broken-cable")
        done = self.house.tutor("run", "1.2")
        self.assertEqual(done.returncode, 0)
        self.assertIn("Solved. 1a", done.stdout)
        self.assertIn("Next: 2b", done.stdout)
        self.assertRegex(self.house.progress.read_text(encoding="utf-8"),
                         r"02-broken-cable\s+solved 20\d\d-")
        self.assertIn("1 of 3 exercises solved.", self.house.tutor().stdout)

    def test_the_solution_is_shown_when_it_is_asked_for_twice(self):
        self.assertEqual(self.house.tutor("solution", "1.2").returncode, 1)
        self.assertIn("= S1 S2", self.house.tutor("solution", "1.2").stdout)

    def test_a_diff_names_its_exercise(self):
        name = "01-background/02-broken-cable"
        self.house.solve(name)
        with (self.house.mine(name) / "answers.txt").open("a", encoding="utf-8") as file:
            file.write("# a note\n")
        self.house.tutor("run", "1.2")
        self.house.tutor("start", "2.3")
        self.assertIn("--- your solution to 1a\n", self.house.tutor("diff").stdout)

    def test_the_diff_ignores_whitespace(self):
        name = "01-background/02-broken-cable"
        self.house.solve(name)
        file = self.house.mine(name) / "answers.txt"
        file.write_bytes(file.read_bytes().replace(b" = ", b"\t=\t") + b"# a note\n")
        self.house.tutor("run", "1.2")
        self.assertEqual(re.findall(r"(?m)^[-+][^-+].*", self.house.tutor("diff").stdout),
                         ["-# a note"])

    def test_reset_keeps_what_was_written(self):
        self.house.solve("01-background/02-broken-cable")
        self.assertIn("answers.txt.before-reset", self.house.tutor("reset", "1.2").stdout)
        mine = self.house.mine("01-background/02-broken-cable")
        self.assertIn("= S1 S2", (mine / "answers.txt.before-reset").read_text(encoding="utf-8"))
        self.assertNotIn("= S1 S2", (mine / "answers.txt").read_text(encoding="utf-8"))
        self.assertIn("answers.txt.before-reset-2", self.house.tutor("reset", "1.2").stdout)
        self.assertIn("= S1 S2", (mine / "answers.txt.before-reset").read_text(encoding="utf-8"))

    def test_a_mistake_in_a_scenario_is_shown_with_its_place(self):
        mine = self.house.mine("02-election/03-split-vote")
        mine.mkdir(parents=True)
        (mine / "task.raft").write_text("servers 5\nnode plain-election\ndelivr all\n",
                                        encoding="utf-8")
        said = self.house.tutor("run", "2.3").stdout
        self.assertIn("my/02-election/03-split-vote/task.raft:3:1: 'delivr' is not a", said)
        self.assertIn("did you mean 'deliver'?", said)

    def test_conditions_cannot_be_escaped_by_ending_the_run(self):
        mine = self.house.mine("02-election/03-split-vote")
        mine.mkdir(parents=True)
        for end in ('expect violation "Election Safety"', "propose S1 x=1", 'note "', "expect no"):
            (mine / "task.raft").write_text(f"servers 5\nnode plain-election\ntimeout S1\n{end}\n",
                                            encoding="utf-8")
            self.assertEqual(self.house.tutor("run", "2.3").returncode, 1, end)

    def test_the_best_score_is_kept_and_gold_tells_the_rest(self):
        self.house.solve("06-cluster/02-longest-silence")
        said = self.house.tutor("run", "6.2").stdout
        self.assertRegex(said, r"\AGold\. 6\.2")
        self.assertIn("Check quorum", said)
        score = re.search(r"best (\d+)", self.house.progress.read_text(encoding="utf-8"))[1]
        file = self.house.mine("06-cluster/02-longest-silence") / "silence.raft"
        file.write_text("".join(file.read_text(encoding="utf-8").splitlines(True)[:7]),
                        encoding="utf-8")
        self.assertIn("no medal yet", self.house.tutor("run", "6.2").stdout)
        self.assertIn(f"best {score}", self.house.progress.read_text(encoding="utf-8"))

    def test_what_was_done_in_the_pages_is_taken_in_and_nothing_that_was_there_is_lost(self):
        name = "02-election/03-split-vote"
        done = {name: {"solved": "2026-12-20", "hints": 2, "mine": "servers 5\n"}, "no/such": {}}
        file = self.house.root / "done.json"
        file.write_text(json.dumps({"raft-exercises": 1, "exercises": done}), encoding="utf-8")
        self.house.tutor("start", "2.3")
        self.house.tutor("hint", "2.3")
        said = self.house.tutor("import", file).stdout
        self.assertIn("saved as task.raft.before-reset", said)
        self.assertIn("on 1 exercise (1 solved)", said)
        mine = self.house.mine(name) / "task.raft"
        self.assertEqual(mine.read_text(encoding="utf-8"), "servers 5\n")
        self.assertRegex(self.house.progress.read_text(encoding="utf-8"),
                         r"split-vote\s+solved 2026-12-20\s+hints 2")
        back = self.house.root / "back.json"
        self.house.tutor("export", back)
        self.assertEqual(json.loads(back.read_text(encoding="utf-8"))["exercises"],
                         {name: done[name]})

    def test_a_file_that_says_nothing_of_exercises_is_refused(self):
        file = self.house.root / "other.json"
        for text in ("", "[]", "{}", '{"raft-exercises":2,"exercises":{}}'):
            file.write_text(text, encoding="utf-8")
            done = self.house.tutor("import", file)
            self.assertEqual(done.returncode, 2)
            self.assertIn("isn't a progress file", done.stderr)

    def test_check_tries_all_that_was_begun(self):
        self.house.solve("01-background/02-broken-cable")
        self.house.tutor("start", "3.1")
        done = self.house.tutor("check")
        self.assertEqual(done.returncode, 1)
        self.assertIn("1 of 2 started exercises solved.", done.stdout)

    def test_broken_facts_are_named_with_their_file(self):
        facts = self.house.root / "exercises/02-election/03-split-vote/exercise.toml"
        good = facts.read_text(encoding="utf-8")
        for bad, said in (("title =", "exercise.toml: "),
                          (good.replace("kind =", "kine ="), "kind"),
                          (good.replace('"scenario"', '"sing"'), "unknown kind 'sing'"),
                          ('colour = "red"\n' + good, "unknown keys: colour"),
                          (good + '[[condition]]\nexpect = "safe"\n', "a condition needs")):
            facts.write_text(bad, encoding="utf-8")
            done = self.house.tutor()
            self.assertEqual(done.returncode, 2)
            self.assertIn("03-split-vote/exercise.toml", done.stderr)
            self.assertIn(said, done.stderr)
            self.assertRaises(BadExercise, load, facts.parent)


if __name__ == "__main__":
    unittest.main()
