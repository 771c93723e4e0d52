"""The macOS branches of the tutor, the grader and `./learn database`, run on Linux."""

import json
import os
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path

import as_macos
from as_macos import ROOT

as_macos.pretend()

import program  # noqa: E402
import system  # noqa: E402
from execution import execute  # noqa: E402
from limits import MB, Limits  # noqa: E402
from results import Status  # noqa: E402

PYTHON = [sys.executable, "-B"]
USES_100_MB = [*PYTHON, "-c", "import time; data = b'x' * (100 << 20); time.sleep(600)"]


class InFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(" with space"))).resolve()

    def script(self, name, body):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!/bin/sh\n{body}\n", encoding="utf-8")
        path.chmod(0o755)

    def open_fifo(self):
        """Its reader sees the end of the stream once all processes that opened it have ended."""
        os.mkfifo(self.folder / "fifo")
        reader = os.open(self.folder / "fifo", os.O_RDONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, reader)
        return reader

    def read(self, reader):
        self.assertTrue(select.select([reader], [], [], 60)[0], "a process is still running")
        return os.read(reader, 100)


class Grader(InFolder):
    LIMITS = Limits(cpu_seconds=60, wall_seconds=60, memory=64 * MB, output=MB, file_size=MB)

    def execute(self, command, **limits):
        return execute(command, replace(self.LIMITS, **limits), self.folder)

    def test_a_program_within_its_limits_is_left_alone(self):
        execution = self.execute(["sh", "-c", "true | true; exit 3"])
        self.assertEqual((execution.done.code, execution.left_processes), (3, False))
        self.assertTrue(MB / 8 < execution.peak_memory < 1024 * MB, execution.peak_memory)

    def test_the_memory_of_a_child_counts_without_a_limit_on_the_address_space(self):
        execution = self.execute(["sh", "-c", '"$@"; true', "sh", *USES_100_MB])
        self.assertEqual(execution.stopped_by, Status.MEMORY_LIMIT)
        self.assertEqual(execution.exceeded_limit(False).status, Status.MEMORY_LIMIT)

    def test_the_cpu_time_of_a_child_counts_toward_a_total(self):
        execution = self.execute(["sh", "-c", "(while :; do :; done); true"], cpu_seconds=0,
                                 in_total=True)
        self.assertEqual(execution.stopped_by, Status.TIMEOUT)

    def test_an_orphan_is_killed(self):
        reader = self.open_fifo()
        self.assertTrue(self.execute(["sh", "-c", "exec >fifo; sleep 600 &"]).left_processes)
        self.assertEqual(self.read(reader), b"")

    def test_a_program_dies_with_its_worker(self):
        reader = self.open_fifo()
        worker = os.fork()
        if worker == 0:
            try:
                self.execute(["sh", "-c", "exec >fifo; echo; sleep 600"])
            finally:
                os._exit(0)
        self.assertEqual(self.read(reader), b"\n")
        os.kill(worker, signal.SIGKILL)
        os.waitpid(worker, 0)
        self.assertEqual(self.read(reader), b"")

    def test_a_class_is_graded(self):
        source, = ROOT.glob("exercises/01-*/02-*")
        for student, answer in (("ada", "solution"), ("bob", "starter")):
            shutil.copytree(source / answer,
                            self.folder / "class" / student / source.parent.name / source.name)
        command = [*PYTHON, as_macos.__file__, ROOT / "exercises/grader/grade.py",
                   "class", "--exercises", "1.2", "-o", "out.json"]
        refused, done = (subprocess.run(command + more, cwd=self.folder, capture_output=True,
                                        encoding="utf-8", check=False)
                         for more in ([], ["--no-sandbox"]))
        self.assertEqual(refused.returncode, 2, refused.stderr)
        self.assertRegex(refused.stderr, r"(?s)only on Linux.*--no-sandbox")
        self.assertEqual(done.returncode, 1, done.stderr)
        students = json.loads((self.folder / "out.json").read_bytes())["students"]
        self.assertEqual([student["results"][0]["status"] for student in students],
                         ["passed", "failed"])

    def test_cpu_time_is_read_in_the_formats_of_both_systems(self):
        self.assertEqual([system.parse_cpu_time(text) for text in ("61:02.50", "1-01:01:02")],
                         [3662.5, 90062])


class Tutor(InFolder):
    def test_a_program_that_uses_too_much_memory_is_killed(self):
        for limit in ({"limits": program.Limits(60, 64 * MB)}, {"memory": 64 * MB}):
            done = program.perform(USES_100_MB, **limit)
            self.assertEqual((done.code, done.timed_out), (-signal.SIGKILL, False))

    def test_an_installed_raft_passes_over_an_old_python(self):
        data = self.folder / "share/raft-book"
        (data / "diagrams").mkdir(parents=True)
        self.script("bin/python3", "exit 1")
        self.script("bin/python3.12", 'echo "$*"')
        raft = shutil.copy(program.RAFT, self.folder / "bin")
        output = subprocess.check_output([raft, "exercise", "list"], encoding="utf-8",
                                         env={"PATH": str(self.folder / "bin")})
        self.assertEqual(output, f"-B -X utf8 {data}/exercises/tutor/main.py list\n")


class Database(InFolder):
    def first_address(self, *sockets):
        """Where the script starts S1, given these lines of macOS's netstat. No port is opened."""
        self.script("uname", "echo Darwin")
        self.script("netstat", "\n".join(f"echo '{line}'" for line in (
            "Active Internet connections (including servers)",
            "Proto Recv-Q Send-Q  Local Address  Foreign Address  (state)", *sockets)))
        self.script("fake-server", '[ "$1" = 1 ] || exec sleep 600; echo "$RAFT_S1"')
        self.script("g++", 'cp "${0%/*}/fake-server" "$4"')
        done = subprocess.run(["code/tools/cli/database.sh", "6"], cwd=ROOT, capture_output=True,
                              env={**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}"},
                              encoding="utf-8", check=False)
        self.assertRegex(done.stderr, r"\AS1 has stopped:\n127\.0\.0\.1:\d+\n\Z")
        return done.stderr.split()[-1]

    def test_it_avoids_only_ports_that_are_in_use(self):
        self.assertEqual(self.first_address("tcp4 0 0 127.0.0.1.7002 127.0.0.1.50000 TIME_WAIT",
                                            "tcp4 0 0 127.0.0.1.50000 127.0.0.1.7002 CLOSE_WAIT",
                                            "tcp4 0 0 *.7000 *.* LISTEN",
                                            "tcp4 0 0 *.* *.* CLOSED"), "127.0.0.1:7001")
        for address in ("127.0.0.1.7002", "*.7009", "::1.7001"):
            self.assertNotEqual(self.first_address(f"tcp46 0 0 {address} *.* LISTEN"),
                                "127.0.0.1:7001")


if __name__ == "__main__":
    unittest.main()
