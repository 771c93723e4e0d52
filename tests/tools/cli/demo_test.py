#!/usr/bin/python3
"""The demos from outside: the size of their scenes, their replays, and when they wait.

    demo_test.py RAFT
"""

import contextlib
import os
import pty
import re
import select
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
RAFT = os.path.abspath(sys.argv.pop(1))
ENVIRONMENT = {**os.environ, "COLUMNS": "80", "NO_COLOR": "1", "CI": ""}
PROMPT = "  [Enter]"
TIMEOUT = 120
DEMOS = range(1, 18)
WITHOUT_REPLAYS = (16, 17)
NO_REPLAY = "\nNo replay was saved, because this demo runs on the library's test cluster.\n"


class DemoTest(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)

    def raft(self, *arguments, stdin=subprocess.DEVNULL):
        done = subprocess.run([RAFT, *map(str, arguments)], cwd=self.folder, env=ENVIRONMENT,
                              stdin=stdin, capture_output=True, encoding="utf-8", check=False,
                              timeout=TIMEOUT)
        self.assertEqual((done.returncode, done.stderr), (0, ""), done.stdout)
        return done.stdout

    def files(self):
        return sorted(path.name for path in self.folder.iterdir())


class Scenes(DemoTest):
    def check_demo(self, number, *options):
        text = self.raft("demo", number, "--trace", "run.jsonl", "--trace-all", *options)
        scenes = re.split(r"\n\n\n(?=Scene )", text)
        self.assertIn(len(scenes), (2, 3, 4, 5))
        for position, scene in enumerate(scenes, start=1):
            self.assertTrue(scene.startswith(f"Scene {position} of {len(scenes)}: "), scene)
            self.assertEqual(scene.count("?\n\n"), 1, scene)
            on_terminal = scene.rstrip().replace("?\n\n", f"?{PROMPT}\n\n") + "\n\n[Enter] Next"
            self.assertLessEqual(len(on_terminal.splitlines()), 40, scene)
            self.assertLessEqual(max(map(len, on_terminal.splitlines())), 80, scene)
            self.assertRegex(scene, r"\^| <- ")
            self.assertRegex(scene, r"\n(BROKEN|COSTLY|SAFE|BETTER|WORKS): ")
            # Scene 2 of demo 7 has a disk, but no cluster.
            if number not in WITHOUT_REPLAYS and (number, position) != (7, 2):
                self.assertIn("Replay: ", scene)
        replays = sorted(re.findall(r"Replay: (\S+)", text))
        self.assertEqual("run.jsonl" in replays, number not in WITHOUT_REPLAYS)
        self.assertEqual(text.endswith(NO_REPLAY), number in WITHOUT_REPLAYS)
        self.assertEqual(self.files(), replays)
        return replays

    def test_every_scene_fits_the_screen_and_has_a_question_a_mark_a_verdict_and_a_replay(self):
        for number in DEMOS:
            with self.subTest(demo=number):
                self.setUp()
                replays = self.check_demo(number)
                if number in (11, 12, 13):  # these record their own traces
                    for replay in replays:
                        self.assertIn("commits", self.raft("trace", replay, "--to", "transcript"))

    def test_other_seeds_pass_and_fit_too(self):
        last_seeds = {2: 20, 5: 5, 6: 5, 7: 1, 8: 1, 9: 1, 10: 1, 15: 3, 16: 3, 17: 10}
        for number, seeds in last_seeds.items():
            for seed in range(1, seeds + 1):
                with self.subTest(demo=number, seed=seed):
                    self.setUp()
                    self.check_demo(number, "--seed", seed)

    def test_only_the_files_that_were_asked_for_are_written(self):
        self.raft("demo", "safety")
        self.assertEqual(self.files(), [])
        self.raft("demo", "04-safety", "--trace", "run.svg")
        self.assertEqual(self.files(), ["run.svg"])

    def test_a_demo_without_replays_keeps_the_file_and_mentions_them_only_if_asked(self):
        self.raft("demo", 2, "--trace", "run.jsonl")
        earlier = (self.folder / "run.jsonl").read_bytes()
        self.assertEqual(self.raft("demo", "api", "--trace", "run.jsonl"),
                         self.raft("demo", "api") + NO_REPLAY)
        self.assertEqual((self.folder / "run.jsonl").read_bytes(), earlier)

    def test_a_missing_entry_is_marked_in_its_column(self):
        self.assertIn("  S2  follower  2     1       [1:no-op]  [1:7A Ada]\n"
                      "  S3  leader    2     0       [1:no-op]  [2:no-op]\n"
                      "                                         ^^^^^^^^^ Ada is missing\n"
                      "BROKEN: ", self.raft("demo", 4))

    def test_a_replay_records_that_an_installed_snapshot_is_on_disk(self):
        self.raft("demo", 12, "--trace", "run.jsonl")
        replay = (self.folder / "run.jsonl").read_text(encoding="utf-8")
        saved = re.findall(r'"(S\d)","kind":"saved".*"log_start":100\b', replay)
        self.assertEqual(saved, ["S2", "S1"])

    def test_a_split_vote_before_its_scene_is_explained(self):
        self.assertNotRegex(self.raft("demo", 2), "vote denied|see scene")
        self.assertRegex(self.raft("demo", 2, "--seed", 7), r"(?s)vote denied.*splits the vote")

    def test_a_snapshot_has_only_the_entries_that_it_covers(self):
        self.assertIn("up to #5: x=4 y=2  [#6 z=5] [#7 y=6]", self.raft("demo", 8))

    def test_the_long_runs_have_short_replays(self):
        self.raft("demo", 10, "--trace", "run.jsonl", "--trace-all")
        self.assertLess(sum(path.stat().st_size for path in self.folder.iterdir()), 8_000_000)

    def test_the_fencing_replay_shows_the_client_and_explains_its_failed_write(self):
        self.raft("demo", 11, "--trace", "run.jsonl", "--trace-all")
        replay = (self.folder / "run-2b.jsonl").read_text(encoding="utf-8")
        self.assertRegex(replay, r'"result":"failed","client_name":"A"(?s:.*)is committed like')

    def test_no_other_traffic_hides_bobs_entry_in_the_first_replay(self):
        self.raft("demo", 6, "--trace", "run.jsonl")
        replay = (self.folder / "run.jsonl").read_text(encoding="utf-8")
        before, after = replay.split("has deleted Bob's")
        commands = set(re.findall(r'"command": ?"([^"]+)"', before))
        self.assertEqual(commands, {"book 7A Ada", "book 7B Bob", "book 7A Cleo"})
        self.assertIn("SAFE: all five servers have the same state", after)

    def test_demo_6_shows_a_history_and_a_verdict_for_each_way_to_mislead_a_client(self):
        scene = self.raft("demo", 6).split("Scene ")[2]
        rows = re.findall(r"(?m)^  Ada +(.*?) +\d+ to \d+ +(\w+) +<- .*\nBROKEN: not linearizable",
                          scene)
        self.assertEqual(rows, [("book 7A Ada", "ok"), ("book 7A Ada", "taken"),
                                ("get 7A", "nothing")])

    def test_demo_11_is_short_and_needs_only_the_conditional_write(self):
        text = self.raft("demo", 11)
        self.assertLessEqual(len(text.splitlines()), 80)
        self.assertNotRegex(text, r"grant \d|lease \d|renew \d|watch ")

    def test_a_demo_explains_a_no_op_before_it_shows_one(self):
        for number in (3, 4, 5, 6, 8, 14, 15):
            with self.subTest(demo=number):
                before, entry, _ = self.raft("demo", number).partition("no-op]")
                self.assertTrue(entry)
                self.assertRegex(" ".join(before.split()), r"empty \w+, a no-op|no-op, the empty")
        self.assertRegex(self.raft("demo", 15), r"\n  a window +4 +100\n")  # without the no-op

    def test_demo_5_writes_a_joint_configuration_as_its_exercises_do(self):
        joint = r"\{S\d( S\d)* \| S1 S2 S3\}"
        self.assertRegex(self.raft("demo", 5), rf"\[1:{joint}\]")
        for name in ("01-two-lists", "03-two-majorities"):
            page = ROOT / "exercises/05-membership" / name / "exercise.md"
            self.assertRegex(page.read_text(encoding="utf-8"), rf"S1 \(leader\): [^.]*{joint}")


class Waiting(DemoTest):
    def start(self, *arguments, stdin=None, **environment):
        self.terminal, device = pty.openpty()
        self.demo = subprocess.Popen([RAFT, "demo", *arguments], stdin=stdin or device,
                                     stdout=device, stderr=device, env=ENVIRONMENT | environment)
        os.close(device)
        self.addCleanup(os.close, self.terminal)
        self.addCleanup(self.demo.wait)
        self.addCleanup(self.demo.kill)

    def read(self):
        """Returns the output up to the next prompt, or to the end."""
        text = b""
        with contextlib.suppress(OSError):  # Linux reports the end as an error
            while b"[Enter]" not in text:
                self.assertTrue(select.select([self.terminal], [], [], TIMEOUT)[0], text)
                if not (chunk := os.read(self.terminal, 4096)):
                    break
                text += chunk
        return text.decode().replace("\r", "")

    def press(self, keys):
        self.assertEqual(select.select([self.terminal], [], [], 0.2)[0], [], "it did not wait")
        os.write(self.terminal, keys)
        return self.read()

    def assert_finished(self, text):
        self.assertNotIn("[Enter]", text)
        self.assertIn("Scene 3 of 3", text)
        self.assertEqual(self.demo.wait(TIMEOUT), 0)

    def test_it_waits_after_each_question_and_between_scenes(self):
        self.start("4")
        self.assertTrue(self.read().endswith("Does S2 vote for S3?" + PROMPT))
        for title in ("Figure 8", "Persistence"):
            self.assertRegex(self.press(b"yes\n"), rf"(?s)SAFE: .*\[Enter\] Next: {title}$")
            self.assertTrue(self.press(b"\n").endswith("?" + PROMPT))
        self.assertIn("SAFE: ", self.press(b"\n"))
        self.assertEqual(self.demo.wait(TIMEOUT), 0)

    def test_ctrl_d_plays_the_rest(self):
        self.start("4")
        self.read()
        self.assert_finished(self.press(b"\x04"))

    def test_ctrl_c_stops_it(self):
        self.start("4")
        self.read()
        self.demo.send_signal(signal.SIGINT)
        self.assertIn(self.demo.wait(TIMEOUT), (130, -signal.SIGINT))

    def test_it_does_not_wait_with_the_option_in_ci_or_without_a_keyboard(self):
        for options, how in ((["--no-wait"], {}), ([], {"CI": "true"}),
                             ([], {"stdin": subprocess.DEVNULL})):
            self.start("4", *options, **how)
            self.assert_finished(self.read())

    def test_it_does_not_wait_in_a_pipe(self):
        terminal, device = pty.openpty()
        self.addCleanup(os.close, terminal)
        self.addCleanup(os.close, device)
        self.assertNotIn("[Enter]", self.raft("demo", 4, stdin=device))

    def test_all_plays_every_demo_without_waiting(self):
        self.start("all")
        text = self.read()
        self.assert_finished(text)
        self.assertEqual(re.findall(r"(?m)^Demo (\d+): ", text), [str(n) for n in DEMOS])
        for name in ("election", "store", "security", "performance"):
            self.assertIn(self.raft("demo", name), text)


if __name__ == "__main__":
    unittest.main()
