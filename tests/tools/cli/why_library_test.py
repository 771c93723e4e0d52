#!/usr/bin/python3
"""The recorded steps of the library's Raft: `raft run --why`, and the steps in a replay.

    why_library_test.py RAFT
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any, NamedTuple

RAFT = os.path.abspath(sys.argv.pop(1))
ROOT = Path(__file__).resolve().parents[3]
NODES = ("raft", "storage", "compaction", "clients", "availability")
BUSY = """network delay 1..30ms loss 5% duplicate 5%
disk S1 delay 20ms
disk S2 delay 35ms
disk S3 delay 5ms
clients 3
run 700ms
crash S1
run 400ms
restart S1
run 500ms
"""
STALE_CANDIDATE = """node raft
timeout S1
deliver all
isolate S3
propose S1 x=1
deliver all
heal
run 5ms
timeout S3
deliver S3->S2 RequestVote
"""
TOUR = """node availability
snapshots every 3 keep 0 pieces 8
timeout S1
run 50ms
crash S3
propose S1 x=1
run 50ms
propose S1 y=2
run 50ms
read S1 x
run 50ms
restart S3
run 300ms
"""


class Step(NamedTuple):
    heading: str
    events: list[dict[str, Any]]
    shown: list[str]
    variables: dict[str, list[str]]


def run_raft(scenario: str, *options: str | Path) -> str:
    done = subprocess.run([RAFT, "run", "-", *options], input=scenario, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8",
                          env=os.environ | {"COLUMNS": "120", "NO_COLOR": "1"})
    assert done.returncode in (0, 1), done.stdout
    return done.stdout


def saved(scenario: str, name: str, *options: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        run_raft(scenario, "--trace", Path(folder) / name, *options)
        return (Path(folder) / name).read_text(encoding="utf-8")


def replay(scenario: str, *options: str) -> tuple[list[dict[str, Any]], list[Step]]:
    page = saved(scenario, "run.html", *options)
    scripts = dict(re.findall(r'(?s)id="(trace|steps)">(.*?)</script>', page))
    events = [json.loads(line) for line in scripts["trace"].splitlines()]
    data = json.loads(scripts["steps"])
    steps = []
    for numbers, heading, state, path in data["steps"]:
        functions = [data["functions"][number] for number in data["paths"][path]]
        values = [data["values"][number] for number in data["states"][state]]
        steps.append(Step(data["inputs"][heading][0], [events[number] for number in numbers],
                          [one["name"] for one in functions if not one.get("folded")],
                          {name: texts for name, *texts in values}))
    return events[1:], steps


def time_of_last(scenario: str, kind: str) -> str:
    events = [json.loads(line) for line in saved(scenario, "run.jsonl").splitlines()]
    return f"{[event['t'] for event in events if event.get('kind') == kind][-1]}us"


class LibrarySteps(unittest.TestCase):
    def test_a_denied_vote_shows_the_lines_of_the_source(self) -> None:
        text = run_raft(STALE_CANDIDATE, "--why", time_of_last(STALE_CANDIDATE, "delivered"))
        text = text[text.index("S2 receives RequestVote from S3"):]
        for expected in ("last_log = index 1, term 1", "current_term = 1 -> 2", "last_index() = 2"):
            self.assertIn(expected, text)
        self.assertRegex(text, r"yes +\d+ +if \(!is_up_to_date")
        self.assertRegex(text, r"- +\d+ +voted_for = candidate")
        rows = 0
        for path, listing in re.findall(r"(?s)  (code/\S+)\n(.*?)(?=  code/|  also ran)", text):
            source = (ROOT / path).read_text(encoding="utf-8").splitlines()
            for number, code in re.findall(r"(?m)^ +(?:yes|no|-)? +(\d+) (?!calls)(.*)", listing):
                self.assertEqual(code, source[int(number) - 1].split("// panel:")[0].rstrip())
                rows += 1
        self.assertGreater(rows, 20)

    def test_a_disabled_rule_is_marked(self) -> None:
        text = run_raft(STALE_CANDIDATE, "--why", time_of_last(STALE_CANDIDATE, "delivered"),
                        "--without", "election-restriction")
        self.assertRegex(text, r"off +\d+ +if \(!is_up_to_date")

    def test_only_the_functions_that_decide_are_shown(self) -> None:
        _, steps = replay(TOUR)
        for heading, variable, shown in [
            ("S2 receives RequestVote from S1", "voted_for",
             "receive become_follower handle_request_vote is_up_to_date"),
            ("S1 receives a command", "log",
             "propose replicate send_new_entries send_append_entries"),
            ("S2 receives AppendEntries from S1", "log", "handle_append_entries follow"),
            ("S1 receives AppendEntriesReply from S2", "commit_index",
             "handle_append_entries_reply handle_success advance_commit_index can_commit "
             "is_quorum send_append_entries"),
            ("S1 receives a read", "round",
             "start_read add_read serve_reads can_read start_round send_verify_leader is_quorum"),
            ("S3 receives InstallSnapshot from S1", "snapshot",
             "handle_install_snapshot follow receive_chunk install_snapshot start_after_snapshot"),
        ]:
            step = [one for one in steps
                    if one.heading == heading and len(one.variables.get(variable, [])) == 2][-1]
            self.assertEqual(" ".join(step.shown), shown, heading)

    def test_a_rejected_message_shows_the_check_that_failed(self) -> None:
        _, steps = replay("node raft\ntimeout S1\ndeliver all\n"
                          "forge S2->S1 AppendEntriesReply term 1 success match 9\ndeliver all\n")
        self.assertEqual(steps[-1].shown, ["receive", "is_valid"])

    def test_a_bug_in_the_plumbing_is_not_folded_away(self) -> None:
        scenario = (ROOT / "tests/sim/bugs/applies-only-last.raft").read_text(encoding="utf-8")
        _, steps = replay(scenario, "--bug", "applies-only-last")
        self.assertTrue(any("end_step" in step.shown for step in steps))

    def test_the_marks_for_folding_are_left_out(self) -> None:
        page = saved(TOUR, "run.html")
        self.assertIn("// rule: limit-in-flight", page)
        self.assertNotIn("// panel:", page)

    def test_an_idle_tick_leaves_nothing_but_still_counts(self) -> None:
        scenario = "node availability\ntimeout S1\ndeliver all\ncrash S1\nrun 1s\n"
        self.assertIn("no server takes a step", subprocess.run(
            [RAFT, "run", "-", "--why", "100ms"], input=scenario, capture_output=True,
            encoding="utf-8", check=False).stderr)
        _, steps = replay(scenario)
        tick = next(step for step in steps if step.heading.endswith("handles a clock tick"))
        before, after = map(int, tick.variables["ticks_since_leader"])
        self.assertGreater(before, 100)
        self.assertEqual(after, before + 1)

    def test_recording_does_not_change_the_events(self) -> None:
        for node in NODES:
            scenario = f"node {node}\n{BUSY}"
            self.assertEqual(saved(scenario, "run.jsonl"),
                             saved(scenario, "run.jsonl", "--why", "0ms"), node)

    def test_what_waits_for_the_disk_stays_with_its_step(self) -> None:
        for node in NODES:
            snapshots = "snapshots every 5 keep 1 pieces 16\n" * (node in NODES[2:])
            events, steps = replay(f"node {node}\n{snapshots}{BUSY}")
            sent = {event["msg"]: event for event in events if event["kind"] == "sent"}
            owned = {event["seq"] for step in steps for event in step.events}
            self.assertEqual([one for one in sent.values()
                              if one["seq"] not in owned and "copy_of" not in one], [], node)
            for step in steps:
                with self.subTest(node=node, step=step):
                    self.check_results(step, sent)

    def check_results(self, step: Step, sent: dict[int, dict[str, Any]]) -> None:
        first = step.events[0]
        request = sent[first["msg"]] if first["kind"] == "delivered" else {}
        if request:
            self.assertEqual(step.heading,
                             f"{request['to']} receives {request['type']} from {request['from']}")
        for event in step.events:
            if event["kind"] == "applied":
                before, after = map(int, step.variables["last_applied"])
                self.assertIn(event["index"], range(before + 1, after + 1))
            elif event["kind"] == "saved" and "log_from" in event:
                self.assertEqual(len(step.variables["log"]), 2)
            elif event.get("type") == "VerifyLeaderReply":
                self.assertEqual(request["type"], "VerifyLeader")
            elif event.get("success") and request["type"] == "AppendEntries":
                self.assertEqual(event["match"], request["prev"]["index"] + len(request["entries"]))


if __name__ == "__main__":
    unittest.main()
