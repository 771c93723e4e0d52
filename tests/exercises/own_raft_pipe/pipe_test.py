"""`raft own-raft` with good and bad programs, and the protocol's page against real runs."""

import contextlib
import json
import os
import pty
import re
import shlex
import signal
import subprocess
import sys
import tempfile
import textwrap
import time
import unittest
from pathlib import Path

import jsonschema

HERE = Path(__file__).resolve().parent
PAGES = HERE.parents[2] / "exercises/own-raft"
RAFT = os.environ["RAFT_PROGRAM"]
PYTHON = shlex.join([sys.executable, "-B", "-S"])
ELECTION = f"{PYTHON} {shlex.quote(str(HERE / 'election.py'))}"
WAKE = 'Input: {"type":"wake","server":'
# Starts a grandchild in a session of its own, and writes down both process IDs.
START_FAMILY = """
    import subprocess
    child = subprocess.Popen(["sleep", "600"], start_new_session=True)
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    with open("pids.new", "w") as file:
        print(os.getpid(), child.pid, file=file)
    os.rename("pids.new", "pids")
"""


def eventually(condition):
    for _ in range(6000):
        if condition():
            return True
        time.sleep(0.01)
    return False


class PipeTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def program(self, *parts, when='line["type"] == "wake"'):
        """The command for election.py, with code that runs before some of its replies."""
        body = textwrap.indent("\n".join(map(textwrap.dedent, parts)), " " * 8)
        (self.folder / "bad.py").write_text(
            f"import json, os, signal, sys, time\nsys.path.insert(0, {str(HERE)!r})\n"
            f"import election\nseen = []\ndef tamper(line, reply):\n    if {when}:\n{body}\n"
            "    return reply\nelection.serve(tamper)\n", encoding="utf-8")
        return f"{PYTHON} bad.py"

    def raft(self, command, *arguments):
        return subprocess.run([RAFT, "own-raft", "--command", command, *map(str, arguments)],
                              cwd=self.folder, capture_output=True, encoding="utf-8", check=False)

    def verdict(self, command, *arguments, level=1):
        self.done = self.raft(command, "--level", level, *arguments)
        return json.loads(self.done.stdout.splitlines()[-1])

    def assert_bad(self, command, *phrases, arguments=(), level=1):
        verdict = self.verdict(command, *arguments, level=level)
        self.assertEqual((self.done.returncode, verdict["passed"], verdict.get("ended")),
                         (1, False, True), verdict)
        for phrase in phrases:
            self.assertIn(phrase, " ".join(verdict["report"].split()))
        return verdict

    def assert_family_ends(self):
        pids = (self.folder / "pids").read_text(encoding="utf-8").split()
        self.assertEqual(len(pids), 2)
        self.assertTrue(eventually(lambda: not any(Path("/proc", pid).exists() for pid in pids)))
        (self.folder / "pids").unlink()


class GoodPrograms(PipeTest):
    def test_elections_pass_level_1_and_fail_level_4(self):
        self.assertTrue(self.verdict(ELECTION)["passed"])
        self.assertEqual(self.done.returncode, 0)
        verdict = self.verdict(ELECTION, level=4)
        self.assertEqual((verdict["passed"], verdict.get("ended")), (False, None))
        self.assertTrue(verdict["scenario"])

    def test_a_level_of_a_later_chapter_names_the_missing_feature(self):
        for level, feature in ((17, "snapshots"), (21, "sessions"), (23, "preVote")):
            verdict = self.verdict(ELECTION, level=level)
            self.assertTrue(verdict["ahead"])
            self.assertIn(f'"{feature}"', verdict["report"])

    def test_forgetting_to_save_fails(self):
        verdict = self.verdict(self.program('reply.pop("save", None)', when="True"), level=2)
        self.assertEqual((verdict["passed"], verdict.get("ended")), (False, None))

    def test_a_restart_gets_a_new_process_only_in_the_persistence_level(self):
        command = self.program('print("process", os.getpid(), file=sys.stderr)',
                               when='line["type"] == "start"')
        for name, processes in (("other.raft", 1), ("11-persistence.raft", 2)):
            (self.folder / name).write_text("servers 3\ntimeout S1\nrun 50ms\ncrash S1\n"
                                            "restart S1\nrun 50ms\n", encoding="utf-8")
            done = self.raft(command, name, "--trace", "run.html")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            self.assertEqual(len(set(done.stderr.splitlines())), processes)
            self.assertGreater((self.folder / "run.html").stat().st_size, 0)

    def test_the_order_of_fields_may_differ_between_processes(self):
        command = self.program("""
            if line["type"] == "hello":
                seen.append(os.path.exists("started"))
                open("started", "w").close()
            return json.dumps(reply, sort_keys=seen[0])""", when="True")
        self.assertTrue(self.verdict(command)["passed"])

    def test_conflict_hints_reach_the_leader_as_sent(self):
        (self.folder / "stale.raft").write_text(
            "servers 3\ntimeout S1\ndeliver all\nisolate S1\ntimeout S2\ndeliver all\nheal\n"
            "heartbeat S1\ndeliver S1->S3\ndeliver S3->S1\nexpect not leader S1\n",
            encoding="utf-8")
        for index, term in ((3, 0), (0, 3), (-1, -1), (7, 99)):
            command = self.program(f"""
                for message in reply.get("messages", []):
                    message.update(conflictIndex={index}, conflictTerm={term})
                    if message.get("success") is False:
                        message.update(matchIndex={index}, prevLogIndex={index})
                if line["message"].get("success") is False:
                    print(json.dumps(line["message"]), file=sys.stderr)""",
                                   when='line["type"] == "message"')
            done = self.raft(command, "stale.raft", "--trace", "run.html")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            self.assertNotRegex(done.stdout, r"\d{19}")
            self.assertEqual(json.loads(done.stderr), {
                "type": "AppendEntriesReply", "from": 3, "to": 1, "term": 2, "success": False,
                "matchIndex": index, "prevLogIndex": index, "conflictIndex": index,
                "conflictTerm": term})

    def test_bad_options(self):
        for arguments in ((), ("--level", 25), ("--level", 1, "--drawn", 1), ("--drawn", "x"),
                          ("--level", 16, "--seeds", 0), ("missing.raft",)):
            with self.subTest(arguments):
                self.assertEqual(self.raft(ELECTION, *arguments).returncode, 2)


class Replays(PipeTest):
    def solution_with(self, right, wrong):
        source = (HERE.parent / "python/raft.py").read_text(encoding="utf-8")
        self.assertEqual(source.count(right), 1)
        (self.folder / "raft.py").write_text(source.replace(right, wrong), encoding="utf-8")
        return f"{PYTHON} raft.py"

    def replay(self, command, lines):
        (self.folder / "failed.raft").write_text("\n".join(lines) + "\n", encoding="utf-8")
        done = self.raft(command, "failed.raft")
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        return done.stdout

    def test_too_many_messages_fail_again(self):
        command = self.solution_with("self.next_index[follower] = last + 1", "pass")
        verdict = self.verdict(command, level=10)
        self.assertIn("sent too much", verdict["report"])
        self.assertIn(verdict["report"], self.replay(command, verdict["scenario"]))

    def test_a_random_run_is_shrunk_and_fails_until_the_bug_is_fixed(self):
        command = self.solution_with("return theirs >= (", "return True or (")
        verdict = self.verdict(command, level=16)
        self.assertLess(len(verdict["scenario"]), 20, verdict)
        self.assertIn("Leader Completeness", verdict["report"])
        self.assertIn("Election restriction", self.replay(command, verdict["scenario"]))
        fixed = self.solution_with("return theirs >= (", "return theirs >= (")
        self.assertEqual(self.raft(fixed, "failed.raft").returncode, 0)

    def test_a_terminal_gets_text_with_a_scenario_that_fails_again(self):
        reader, terminal = pty.openpty()
        with subprocess.Popen([RAFT, "own-raft", "--command", ELECTION, "--level", "4"],
                              stdout=terminal):
            os.close(terminal)
            text = b""
            with contextlib.suppress(OSError), open(reader, "rb", buffering=0) as output:
                while chunk := output.read(4096):
                    text += chunk
        report, lines = text.decode().split("instead of --level:")
        self.assertRegex(report, r"^FAILED  exercises/own-raft/levels/04-")
        self.replay(ELECTION, lines.splitlines())


class GoStructs(PipeTest):
    # It uses every field of a reply, and empties each one that can be emptied.
    SCENARIO = """servers 3\nnode clients\nsnapshots keep 0
        timeout S1\ndeliver all\npropose S1 "open session"\npropose S1 "1#1 add X 5"
        propose S1 "1#1 add X 5"\ndeliver all\nexpect S1 value X = 5
        propose S2 x=1\nexpect refused\nread S1 X\nread S2 X\ndeliver all
        isolate S3\ntimeout S2\ndeliver all\nheal\nheartbeat S2\ndeliver all
        crash S3\nrestart S3\ntimeout S2\ncompact S2\nadd S4\nrun 200ms
        expect voters S4 = {S1 S2 S3 S4}\njoin S5\ncrash S5\nadd S5\nrun 1600ms
        isolate S2\nrun 900ms\nheal\nrun 100ms\nexpect safe\n"""

    def run_with(self, encoding):
        (self.folder / "all.raft").write_text(self.SCENARIO, encoding="utf-8")
        command = f"{PYTHON} {shlex.quote(str(HERE / 'go_structs.py'))} {encoding} lines"
        done = self.raft(command, "all.raft")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        lines = (self.folder / "lines").read_text(encoding="utf-8").splitlines()
        return done.stdout, [json.loads(line) for line in lines]

    def test_each_encoding_gives_the_same_run_and_fits_the_schema(self):
        schema = json.loads((PAGES / "protocol.schema.json").read_text(encoding="utf-8"))
        events, lines = self.run_with("unchanged")
        inputs = lines[0::2]
        for encoding in ("zeros", "omitempty"):
            with self.subTest(encoding):
                other_events, lines = self.run_with(encoding)
                self.assertEqual(lines[0::2], inputs)
                self.assertEqual(other_events, events)
                for name, part in (("input", inputs), ("reply", lines[1::2])):
                    validator = jsonschema.Draft202012Validator(
                        {"$defs": schema["$defs"], "$ref": f"#/$defs/{name}"})
                    # Lines that differ only in their numbers add nothing.
                    for line in {re.sub(r"[1-9]\d*", "1", json.dumps(line)) for line in part}:
                        validator.validate(json.loads(line))


class Page(PipeTest):
    def test_the_transcript_is_a_real_run(self):
        (self.folder / "one.raft").write_text("servers 3\nseed 5\nrun 400ms\n", encoding="utf-8")
        recorder = f"""
            import json, sys
            sys.path.insert(0, {str(HERE)!r})
            import election
            def record(line, reply):
                if line.get("server", 1) == 1:
                    for mark, value in ((">", line), ("<", reply)):
                        print(mark, json.dumps(value, separators=(",", ":")), file=sys.stderr)
                return reply
            election.serve(record)"""
        done = self.raft(f"{PYTHON} -c {shlex.quote(textwrap.dedent(recorder))}", "one.raft")
        transcript = (PAGES / "transcript.txt").read_text(encoding="utf-8").splitlines()
        self.assertIn('"role":"leader"', transcript[-1])
        self.assertEqual(done.stderr.splitlines()[:len(transcript)], transcript)

    def test_the_schema_accepts_the_transcript_and_rejects_a_misspelling(self):
        schema = json.loads((PAGES / "protocol.schema.json").read_text(encoding="utf-8"))
        validator = jsonschema.Draft202012Validator(schema)
        for line in (PAGES / "transcript.txt").read_text(encoding="utf-8").splitlines():
            validator.validate(json.loads(line[2:]))
        self.assertFalse(validator.is_valid({"wake_at": 5}))


class BadPrograms(PipeTest):
    def test_a_command_that_does_not_exist(self):
        verdict = self.assert_bad("./no-such-raft", "was not found", "Command: ./no-such-raft")
        self.assertEqual(verdict["run"], "startup")

    def test_a_file_that_is_not_executable(self):
        (self.folder / "raft.py").touch()
        self.assert_bad("./raft.py", "is not executable")

    def test_an_exit(self):
        verdict = self.assert_bad(self.program("1 / 0"), "exited with code 1", WAKE)
        self.assertIn("ZeroDivisionError", self.done.stderr)
        self.assertFalse(verdict["looped"])
        (self.folder / "again.raft").write_text("\n".join(verdict["scenario"]), encoding="utf-8")
        again = self.raft(f"{PYTHON} bad.py", "again.raft")
        self.assertEqual(again.returncode, 1)
        self.assertIn(verdict["report"], again.stdout)

    def test_a_signal(self):
        self.assert_bad(self.program("os.kill(os.getpid(), signal.SIGKILL)"), "by SIGKILL", WAKE)

    def test_an_exit_while_a_grandchild_keeps_the_pipes_open(self):
        self.assert_bad(self.program(START_FAMILY, "os._exit(0)"), "exited with code 0", WAKE)
        self.assert_family_ends()

    def test_a_hang(self):
        verdict = self.assert_bad(self.program(START_FAMILY, "time.sleep(600)"),
                                  "did not reply within 2 seconds", WAKE,
                                  arguments=("--timeout", 2))
        self.assertTrue(verdict["looped"])
        self.assert_family_ends()

    def test_an_endless_loop(self):
        self.assert_bad(self.program("while True: pass"), "did not reply within 1 second", WAKE,
                        arguments=("--timeout", 1))

    def test_no_process_outlives_a_signal_to_the_grader(self):
        command = self.program(START_FAMILY, "time.sleep(600)")
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGKILL):
            with self.subTest(number), subprocess.Popen(
                    [RAFT, "own-raft", "--command", command, "--level", "1", "--timeout", "600"],
                    cwd=self.folder, stdout=subprocess.DEVNULL, process_group=0,
                    preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as grader:
                started = eventually((self.folder / "pids").exists)
                os.killpg(grader.pid, number)
                self.assertTrue(started)
                self.assert_family_ends()

    def test_a_stray_print(self):
        self.assert_bad(self.program('print("timer fired", flush=True)'),
                        "Print everything else to stderr", "Output: timer fired", WAKE)

    def test_two_replies(self):
        self.assert_bad(self.program(r'return "{}\n{}"'), "exactly one JSON object", WAKE)

    def test_bad_json(self):
        for text in ("{'wakeAt': 5}", '{"wakeAt": 5', "{}\0", '{"a":' * 100000):
            with self.subTest(text[:20]):
                self.assert_bad(self.program(f"return {text!r}"), "not valid JSON", WAKE)

    def test_bad_fields(self):
        first = 'reply["messages"][0]'
        for change, phrase in (
            ('reply["wake_at"] = 1', 'unknown field "wake_at". Did you mean "wakeAt"?'),
            (f'del {first}["term"]', "messages[0].term is missing"),
            (f'{first}["Type"] = {first}.pop("type")', 'give the field the tag `json:"type"`'),
            (f'{first}["lastLogIdx"] = 0', 'Did you mean "lastLogIndex"?'),
            (f'{first}["candidateId"] = 1', 'finds the sender\'s ID in "from"'),
            (f'{first}.update(type="RequestVoteReply", success=True)', 'mean "voteGranted"?'),
            (f'{first}["lastLogIndex"] = -1', "lastLogIndex must be a non-negative integer"),
            ('reply["state"]["role"] = ""', 'state.role cannot be ""'),
            (f'{first}["term"] = "1"', 'term must be a non-negative integer, but it is "1"'),
            (f'{first}["type"] = "RequestVotes"', 'Did you mean "RequestVote"?'),
            (f'{first}["to"] = 65', "must be a server ID from 1 to 64"),
            (f'{first}["to"] = line["server"]', "no messages to itself"),
            (f'{first}["type"] = "RequestPreVote"', 'did not list the feature "preVote"'),
            ('reply["wakeAt"] = 1.5', "wakeAt must be a non-negative integer"),
            ('reply["messages"] = {}', "messages must be an array, but it is an object"),
            ('reply["state"]["role"] = "Leader"', 'Did you mean "leader"?'),
            ('reply["state"]["lastLogIndex"] = 1', "Send save.log in every step"),
            ('reply["save"]["log"] = {"from": 2}', "can only change from index 1 to 1"),
            ('reply["save"]["snapshot"] = True', "the input has no snapshot"),
            ('reply["answer"] = "ok"', "is only for propose and reconfigure"),
        ):
            with self.subTest(change):
                command = self.program(change, when='line["type"] == "electionTimeout"')
                self.assert_bad(command, phrase, 'Input: {"type":"electionTimeout"', "Reply: {")

    def test_a_flood_on_stdout(self):
        verdict = self.assert_bad(self.program('while True: print("x" * 4096, end="")'),
                                  "more than 16 MiB to stdout", WAKE)
        self.assertLess(len(verdict["report"]), 2000)

    def test_a_flood_on_stderr(self):
        self.assert_bad(self.program('while True: print("x" * 4096, file=sys.stderr)'),
                        "more than 1 MiB to stderr", WAKE)
        self.assertLess(len(self.done.stderr), 2 << 20)

    def test_too_much_memory(self):
        self.assert_bad(self.program('seen.append(b"x" * (80 << 20))', "time.sleep(600)"),
                        "more than 64 MiB of memory", WAKE, arguments=("--memory", 64))

    def test_nondeterminism(self):
        command = self.program('reply["wakeAt"] += int(os.path.exists("started") and not seen)',
                               'seen.append(open("started", "w").close())')
        self.assert_bad(command, "not deterministic", WAKE, "First reply: {", "Second reply: {")

    def test_a_failure_in_the_fuzzer_names_its_seed_and_scenario(self):
        verdict = self.assert_bad(self.program("sys.exit(3)"), "exited with code 3", level=16)
        self.assertEqual(verdict["run"], "fuzzer seed 1")
        self.assertTrue(verdict["scenario"])

    def test_control_characters_are_escaped(self):
        verdict = self.assert_bad(self.program(r"""
            os.write(2, b"\x1b[2J\x07\r\xff\xc2\x9b\n")
            return '{"\\u001b[2J": "\x7f"}'"""), r'unknown field "\x1b[2J"')
        self.assertIn(r"\x1b[2J\x07", self.done.stderr)
        for text in (verdict["report"], self.done.stderr):
            self.assertTrue(text.replace("\n", "").isprintable(), text)


if __name__ == "__main__":
    unittest.main()
