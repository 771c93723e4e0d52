"""raft-member-sim from outside. Usage: program_test.py PROGRAM [unittest options]"""

import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)


def run(*arguments, cwd=None):
    environment = {**os.environ, "RAFT_PROGRAM_NAME": "./learn"}
    return subprocess.run([PROGRAM, *arguments], capture_output=True, encoding="utf-8",
                          timeout=600, cwd=cwd, env=environment, check=False)


class Program(unittest.TestCase):
    def test_passing_seeds_print_their_coverage_and_rate(self):
        done = run("--seeds", "3")
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertRegex(done.stdout, r"[1-9][\d,]*  writes acknowledged")
        self.assertRegex(done.stdout, r"3 seeds in .* seeds per second\nAll seeds passed")

    def test_the_printed_command_replays_a_failure_and_saves_a_page(self):
        found = run("--bug", "responds-before-applying")
        self.assertEqual(found.returncode, 1, found.stdout)
        report = found.stdout[found.stdout.index("Seed "):]
        self.assertIn("violates a guarantee: Apply before response", report)
        arguments = shlex.split(re.search(r"\./learn simulate-members (.*)", report)[1])
        with tempfile.TemporaryDirectory() as folder:
            replayed = run(*arguments, cwd=folder)
            self.assertEqual(replayed.returncode, 1, replayed.stderr)
            self.assertIn(report, replayed.stdout)
            page = (Path(folder) / "run.html").read_text(encoding="utf-8")
            self.assertIn("Apply before response", page)

    def test_bad_input_gets_one_error(self):
        for arguments, message in [
            (["--seeds", "0"], "'0' is not an integer from 1"),
            (["--seed", "-1"], "'-1' is not an integer from 0"),
            (["--threads", "100000"], "from 1 to 256"),
            (["--bug", "lease-id-repeat"], "did you mean 'lease-id-repeats'"),
            (["--seed", "1", "--html", "no/such/folder/run.html"], "no/such/folder"),
            (["--nonsense"], "simulate-members --help"),
        ]:
            with self.subTest(arguments):
                done = run(*arguments)
                self.assertEqual(done.returncode, 2)
                self.assertIn(message, done.stderr)


if __name__ == "__main__":
    unittest.main()
