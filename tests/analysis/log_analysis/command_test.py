"""The command `logs` from outside. Usage: command_test.py RAFT-LOGS RAFT [unittest options]"""

import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SMALL, RAFT = (Path(sys.argv.pop(1)).resolve() for _ in range(2))
FIGURE_8 = "1 2 4 / 1 2 / 1 2 / 1 / 1 3"


class Command(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_program(self, program, *arguments, stdin=""):
        return subprocess.run([program, *arguments], cwd=self.folder, input=stdin, timeout=120,
                              capture_output=True, encoding="utf-8", check=False)

    def logs(self, *arguments, stdin=""):
        return self.run_program(SMALL, "logs", *arguments, stdin=stdin)

    def test_the_exit_code_is_the_verdict(self):
        for code, arguments in [(0, [FIGURE_8]), (0, ["- / 1 / 1"]), (0, ["[[1,2],[1,2],[1,3]]"]),
                                (1, ["1 2 / 1 2 / 1 3", "--term", "3"]), (1, ["2 1"])]:
            with self.subTest(arguments):
                done = self.logs(*arguments)
                self.assertEqual((done.returncode, done.stderr), (code, ""))

    def test_bad_input_gets_a_message_and_no_answer(self):
        for arguments, message in [([], "the logs are missing"), (["1", "2"], "in quotes"),
                                   (["1 31"], "limit of 30"), (["gone.txt"], "No such file"),
                                   (["1 3", "--term", "2"], "must be from 3"),
                                   (["1", "--term", "x"], "not an integer"),
                                   (["/dev/zero"], "at most 64 KiB"), (["--key"], "need --sheet"),
                                   (["1", "--sheet", "2"], "its own drawings"),
                                   (["--sheet", "2", "--key"], "--key needs the --seed"),
                                   (["1 1 2 | 1 1 | 1 1 3"], "put / between logs")]:
            with self.subTest(arguments):
                done = self.logs(*arguments)
                self.assertEqual((done.returncode, done.stdout), (2, ""))
                self.assertIn(message, done.stderr)

    def test_json_has_the_three_answers(self):
        answer = json.loads(self.logs(FIGURE_8, "--json").stdout)
        self.assertEqual([answer[name] for name in ("possible", "can_win", "safe", "last_term")],
                         [True, ["S1", "S2", "S3", "S5"], 1, 5])

    def test_json_has_both_answers_about_safety(self) -> None:
        for drawing, expected in [(FIGURE_8, (1, 1)), ("1 1 3 / 1 1 / 1 1 / 1 / 1 1", (0, 2))]:
            answer = json.loads(self.logs(drawing, "--json").stdout)
            self.assertEqual((answer["safe"], answer["safe_if_nothing_in_flight"]), expected)

    def test_only_the_maker_of_a_default_sheet_can_print_its_key(self) -> None:
        first, second = self.logs("--sheet", "5"), self.logs("--sheet", "5")
        self.assertNotEqual(first.stdout, second.stdout)
        _, _, *arguments = first.stderr.splitlines()[-1].split()
        seed = arguments[arguments.index("--seed") + 1]
        self.assertGreater(int(seed), 2**32)
        self.assertNotIn(seed, first.stdout)
        rows = re.compile(r"^  S\d  .*", re.MULTILINE)
        key = self.logs(*arguments).stdout.replace("*", " ")
        for drawing, answer in zip(first.stdout.split("\nDrawing ")[1:],
                                   key.split("---- Drawing ")[1:], strict=True):
            asked = [row.split() for row in rows.findall(drawing)]
            self.assertEqual([row.split() for row in rows.findall(answer)][:len(asked)], asked)
            self.assertGreaterEqual(len(asked), 3)

    def test_a_file_a_pipe_and_the_full_program_give_the_same(self):
        text = FIGURE_8.replace(" / ", "\r\n")
        (self.folder / "exam 1.txt").write_text(text, encoding="utf-8-sig")
        expected = self.logs(FIGURE_8).stdout
        self.assertIn("Possible by term 4.", expected)
        self.assertEqual(self.logs("exam 1.txt").stdout, expected)
        self.assertEqual(self.logs("-", stdin=text).stdout, expected)
        self.assertEqual(self.run_program(RAFT, "logs", FIGURE_8).stdout, expected)

    def test_the_scenario_runs(self):
        self.assertIn("run run.raft", self.logs(FIGURE_8, "--scenario", "run.raft").stdout)
        scenario = (self.folder / "run.raft").read_text(encoding="utf-8")
        self.assertEqual(scenario.count("expect log "), 5)
        self.assertEqual(self.run_program(RAFT, "run", "run.raft").returncode, 0)

    def test_no_file_is_replaced_without_a_run_or_if_it_has_the_drawing(self):
        mine = self.folder / "mine.txt"
        mine.write_text(FIGURE_8, encoding="utf-8")
        self.assertEqual(self.logs("2 1", "--scenario", "mine.txt").returncode, 1)
        self.assertEqual(self.logs("mine.txt", "--scenario", "./mine.txt").returncode, 2)
        self.assertEqual(mine.read_text(encoding="utf-8"), FIGURE_8)

    def test_the_key_answers_the_sheet_which_gives_nothing_away(self):
        sheet = self.logs("--sheet", "5", "--seed", "77").stdout
        key = self.logs("--sheet", "5", "--seed", "77", "--key").stdout
        self.assertNotRegex(sheet, r"ossible|\*|77")
        self.assertNotEqual(sheet, self.logs("--sheet", "5").stdout)
        drawings = re.split(r"Drawing \d\n", sheet)[1:]
        answers = re.split(r"\n?---- Drawing \d\n\n", key)[1:]
        self.assertEqual(len(drawings), 5)
        for drawing, answer in zip(drawings, answers, strict=True):
            logs = json.loads(self.logs(drawing, "--json").stdout)["logs"]
            self.assertEqual(self.logs(drawing, "--term", str(max(map(max, logs)))).stdout, answer)


if __name__ == "__main__":
    unittest.main()
