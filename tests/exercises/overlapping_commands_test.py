#!/usr/bin/python3
"""Tutor commands that run at the same time lose no progress."""

import json
import os
import subprocess
import sys
import unittest

from small_house import RAFT, House

SLOW, FAST = "01-background/02-broken-cable", "02-election/03-split-vote"
PASSES = """echo '{"passed": true}' >/dev/fd/$EXERCISE_REPORT"""


class Overlapping(unittest.TestCase):
    def setUp(self):
        self.house = House()
        self.addCleanup(self.house.close)

    def progress(self):
        return self.house.progress.read_text(encoding="utf-8")

    def start(self, *arguments, **variables):
        process = subprocess.Popen(
            [sys.executable, "-B", *arguments], cwd=self.house.main.parent, encoding="utf-8",
            env={**os.environ, "RAFT_PROGRAM": str(RAFT), **variables}, stdin=subprocess.PIPE,
            stdout=subprocess.PIPE)
        self.addCleanup(process.kill)
        return process

    def script(self, name, text):
        file = self.house.root / name
        file.write_text(f"#!/bin/sh\n{text}\n", encoding="utf-8")
        file.chmod(0o755)
        return str(file)

    def start_paused(self, variable, then, *words):
        """Returns once the command has loaded the progress and started its checker, the program in
        `variable`. The returned function lets the checker run `then`, and waits for the command."""
        gate = self.house.root / "gate"
        os.mkfifo(gate)
        checker = self.script("checker", f"if mkdir '{gate}.first' 2>/dev/null; then "
                                         f"cat '{gate}'; fi\n{then}")
        command = self.start(self.house.main, *words, **{variable: checker})
        opened = gate.open("wb")

        def finish():
            opened.close()
            return command.communicate(timeout=300)[0]

        return finish

    def watch(self):
        """Returns a `watch` of exercise 1.2 that is waiting for a key."""
        watch = self.start(self.house.main, "watch", "1.2")
        self.assertTrue(any("q quit" in line for line in watch.stdout))
        return watch

    def test_a_slow_run_keeps_what_faster_commands_did(self):
        self.house.solve(SLOW)
        self.house.solve(FAST)
        self.house.tutor("hint", "3.1")
        finish = self.start_paused("RAFT_PROGRAM", f"exec '{RAFT}' \"$@\"", "run", "1.2")
        for words in (("run", "2.3"), ("hint", "1.2"), ("solution", "1.2"), ("reset", "3.1")):
            self.house.tutor(*words)
        self.assertIn("2 of 3 exercises solved", finish())
        self.assertRegex(self.progress(), rf"{SLOW} +solved \S+ +hints 1 +solution seen\n")
        self.assertRegex(self.progress(), rf"(?s)now +{FAST}\n.*{FAST} +solved")
        self.assertNotIn("who-knows", self.progress())

    def test_a_slow_run_with_a_lower_score_keeps_the_best_one(self):
        finish = self.start_paused("OWN_RAFT_PROGRAM", "exit 1", "run", "own-raft")
        self.house.tutor("run", "own-raft",
                         own_raft=self.script("solution", f'[ "$2" -lt 9 ] && {PASSES}'))
        recorded = self.progress()
        self.assertRegex(recorded, r"own-raft +started +best \d\d\n")
        self.assertIn("Score: 0 of", finish())
        self.assertEqual(self.progress(), recorded)

    def test_watch_sees_and_keeps_hints_imports_and_edits_by_hand(self):
        watch = self.watch()
        exported = self.house.root / "exported.json"
        exported.write_text(json.dumps({"raft-exercises": 1, "exercises": {
            FAST: {"solved": "2026-12-20"}}}), encoding="utf-8")
        self.house.tutor("import", exported)
        self.house.tutor("hint", "1.2")
        with self.house.progress.open("a", encoding="utf-8") as file:
            file.write("03-replication/01-who-knows solved 2026-12-21\n")
        self.assertRegex(watch.communicate("lhq", timeout=300)[0],
                         r"(?s)2 of 3 exercises solved.*Hint 2 of 3")
        self.assertRegex(self.progress(), r"(?s)hints 2.*solved 2026-12-20.*solved 2026-12-21")

    def run_together(self, code, count=3):
        """Runs the code in several processes, which all begin when the last one is ready."""
        script = ("import sys, dataclasses, exercise, own_command, own_raft, progress\n"
                  f"me = int(sys.argv[1])\nprint(flush=True)\nsys.stdin.read()\n{code}")
        processes = [self.start("-c", script, str(number)) for number in range(count)]
        for process in processes:
            with process.stdout:
                process.stdout.readline()
        for process in processes:
            process.stdin.close()
        self.assertEqual([process.wait(timeout=300) for process in processes], [0] * count)

    def test_simultaneous_updates_all_count(self):
        self.run_together(
            "book = progress.Book(['own-raft'])\n"
            "for _ in range(200):\n"
            "    book.update(own_raft.WHOLE, lambda p: dataclasses.replace(p, best=p.best + 1))")
        self.assertIn("best 600\n", self.progress())
        self.assertEqual(os.listdir(self.house.progress.parent), ["progress.txt"])

    def test_simultaneous_backups_get_different_names(self):
        self.house.mine("").mkdir()
        self.run_together(
            "import contextlib\n"
            "file, new = exercise.MY / 'work', exercise.MY / f'new-{me}'\n"
            "for n in range(60):\n"
            "    new.write_text(f'{me} {n}')\n"
            "    while new.exists():\n"
            "        with contextlib.suppress(FileExistsError):\n"
            "            file.hardlink_to(new)\n"
            "            new.unlink()\n"
            "        with contextlib.suppress(FileNotFoundError):\n"
            "            exercise.set_aside(file)")
        self.assertEqual(len({file.read_bytes() for file in self.house.mine("").iterdir()}), 180)

    def test_the_remembered_command_is_never_seen_half_written(self):
        self.run_together(
            "for _ in range(300):\n"
            "    own_command.remember(own_command.Command('./raft'))\n"
            "    assert own_command.remembered() == own_command.Command('./raft')")


if __name__ == "__main__":
    unittest.main()
