"""The plain Raft gets the same verdicts through the pipe as in process, also without each rule.

Usage: same_verdicts_test.py RAFT PLAIN_PIPED PLAIN_IN_PROCESS [unittest arguments]
"""

import json
import re
import shlex
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

RAFT, PIPED, IN_PROCESS = sys.argv[1:4]
SOURCE = Path(__file__).resolve().parents[3] / "code/plain/membership/raft.h"
RULES = sorted(set(re.findall(r"// rule: ([a-z-]+)", SOURCE.read_text(encoding="utf-8"))))
LEVELS = range(1, 17)


def verdict(*command):
    done = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)
    last = json.loads(done.stdout.splitlines()[-1])
    assert "passed" in last, done.stderr
    return last


def both_verdicts(level, seeds, *rule):
    return (verdict(RAFT, "own-raft", "--command", shlex.join([PIPED, *rule]),
                    "--level", str(level), "--seeds", str(seeds)),
            verdict(IN_PROCESS, str(level), str(seeds), *rule))


def run_levels(seeds, *rule):
    """Runs two levels at a time. Returns each level's future for `both_verdicts`."""
    with ThreadPoolExecutor(2) as pool:
        # The last levels take longest, so they start first.
        return {level: pool.submit(both_verdicts, level, seeds, *rule) for level in LEVELS[::-1]}


class SameVerdicts(unittest.TestCase):
    def test_with_every_rule(self):
        for level, verdicts in run_levels(10).items():
            with self.subTest(level=level):
                piped, in_process = verdicts.result()
                self.assertEqual(piped["passed"], level != 10, piped.get("report"))
                self.assertEqual((piped["passed"], piped["runs"]),
                                 (in_process["passed"], in_process["runs"]))

    def test_without_each_rule(self):
        self.assertIn("election-restriction", RULES)
        for rule in RULES:
            for level, verdicts in run_levels(3, rule).items():
                with self.subTest(rule=rule, level=level):
                    piped, in_process = verdicts.result()
                    # The grader sees a program's log only through what it saves, so it reports
                    # a lost log at the restart: in an earlier run, and from level 2 on.
                    if rule == "persist-log" and level in (2, 3):
                        self.assertIn("Restore\nthe log from saved", piped["report"])
                        continue
                    self.assertEqual(piped["passed"], in_process["passed"],
                                     piped.get("report") or in_process.get("report"))
                    if rule != "persist-log":
                        self.assertEqual(piped.get("run"), in_process.get("run"))


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[4:]])
