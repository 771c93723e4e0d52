"""History formats, input limits and exit codes of the `raft` program.

    check_test.py RAFT
"""

import contextlib
import resource
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RAFT = sys.argv[1]
MIB = 1 << 20
READERS = (["check", "-"], ["run", "-"], ["judge", "-"], ["trace", "-", "--to", "svg"], ["shell"])

FRACTURED_READ = """\
{:process 0, :type :invoke, :f :txn, :value [[:w :x 1] [:w :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
{:process 1, :type :ok, :f :txn, :value [[:r :x 1] [:r :y nil]]}
{:process 0, :type :ok, :f :txn, :value [[:w :x 1] [:w :y 1]]}
"""


def raft(*arguments, text="", **options):
    return subprocess.run([RAFT, *arguments], input=text, capture_output=True, encoding="utf-8",
                          timeout=120, check=False, **options)


def feed_until_exit(arguments, chunk):
    """Writes `chunk` until the program stops reading. Returns the exit code, errors and bytes."""
    with subprocess.Popen([RAFT, *arguments], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE, bufsize=0) as process:
        written = 0
        with contextlib.suppress(BrokenPipeError):
            while written < 300 * MIB:
                written += process.stdin.write(chunk)
        errors = process.communicate(timeout=120)[1].decode()
        return process.returncode, errors, written


class Formats(unittest.TestCase):
    def test_a_jepsen_history_needs_no_options(self):
        with tempfile.TemporaryDirectory() as folder:
            picture = Path(folder, "why.svg")
            done = raft("check", "-", "--svg", picture, text=FRACTURED_READ)
            self.assertIn("r :x=1, r :y=nil", picture.read_text(encoding="utf-8"))
        self.assertEqual((done.returncode, done.stderr), (1, ""))
        self.assertIn("--model txn", done.stdout)
        self.assertIn("read :y=nil, but :y was 1", " ".join(done.stdout.split()))

    def test_a_counter_can_start_at_another_value(self):
        history = ('{"client":1,"op":"add","value":2,"call":0,"return":1}\n'
                   '{"client":1,"op":"get","output":7,"call":2,"return":3}\n')
        self.assertEqual(raft("check", "-", "--model", "counter", text=history).returncode, 1)
        done = raft("check", "-", "--model", "counter", "--initial", "5", text=history)
        self.assertEqual(done.returncode, 0)
        self.assertIn("linearizable: 2 operations of 1 client\n", done.stdout)

    def test_the_initial_value_can_be_empty(self):
        history = '{"client":1,"op":"get","key":"x","output":"","call":0,"return":1}'
        self.assertEqual(raft("check", "-", text=history).returncode, 1)
        self.assertEqual(raft("check", "-", "--initial", "", text=history).returncode, 0)

    def test_a_failed_put_is_bad_input(self):
        put = '{"client":1,"op":"put","key":"x","value":1,"output":"failed","call":0,"return":1}'
        done = raft("check", "-", text=put)
        self.assertEqual((done.returncode, done.stdout), (2, ""))

    def test_input_that_checks_nothing_gets_a_warning(self):
        for command, text in (("check", ""), ("check", "[]"), ("run", "# a comment\nservers 3\n"),
                              ("check", "{:process 0 :type :invoke :f :write :value 1}")):
            with self.subTest(command=command, text=text):
                done = raft(command, "-", text=text)
                self.assertEqual(done.returncode, 0)
                self.assertRegex(done.stderr, "^raft: warning: .* has no ")


class Limits(unittest.TestCase):
    def test_an_endless_line_is_rejected(self):
        for arguments in READERS:
            with self.subTest(arguments):
                code, errors, written = feed_until_exit(arguments, b"x" * MIB)
                self.assertEqual(code, 2)
                self.assertIn("standard input is too large", errors)
                self.assertLess(written, 70 * MIB)

    def test_endless_lines_are_rejected(self):
        for arguments in (["check", "-"], ["run", "-"], ["judge", "-"]):
            with self.subTest(arguments):
                code, errors, written = feed_until_exit(arguments, b"\n" * MIB)
                self.assertEqual(code, 2)
                self.assertIn("can have at most", errors)
                self.assertLess(written, 25 * MIB)

    def test_a_file_that_is_too_large_is_rejected_by_its_size(self):
        with tempfile.NamedTemporaryFile() as file:
            file.truncate(1024 * MIB + 1)  # sparse
            for command, limit in (("check", "1024 MiB"), ("run", "1,000,000 bytes"),
                                   ("judge", "1024 MiB")):
                with self.subTest(command):
                    done = raft(command, file.name)
                    self.assertEqual(done.returncode, 2)
                    self.assertIn(f"can have at most {limit}", done.stderr)

    def test_a_scenario_can_be_as_large_as_the_message_says(self):
        with tempfile.NamedTemporaryFile() as file:
            file.write(b"servers 3\n".ljust(1_000_000, b"#"))
            file.flush()
            self.assertEqual(raft("run", file.name).returncode, 0)
            file.write(b"#")
            file.flush()
            self.assertIn("can have at most 1,000,000 bytes", raft("run", file.name).stderr)


class OutOfMemory(unittest.TestCase):
    def test_is_not_reported_as_a_violation(self):
        def limit_memory():
            resource.setrlimit(resource.RLIMIT_AS, (100 * MIB, 100 * MIB))

        if raft("--version", preexec_fn=limit_memory).returncode != 0:
            self.skipTest("this build cannot start with a limited address space")
        with tempfile.NamedTemporaryFile() as file:
            file.truncate(200 * MIB)
            for arguments in (["check"], ["judge"], ["trace", "--to", "svg"]):
                with self.subTest(arguments):
                    done = raft(*arguments, file.name, preexec_fn=limit_memory)
                    self.assertEqual(done.returncode, 4)
                    self.assertIn("raft: out of memory", done.stderr)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], "-v"])
