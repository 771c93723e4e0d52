#!/usr/bin/python3
"""A log output that is full or closed stops neither the member nor its other outputs.

    log_outputs_test.py RAFTD [TEST]
"""

import contextlib
import json
import os
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from cluster import PATIENCE, Cluster, b64, wait_until
from faulty_machine import FaultyMachine

RAFTD = os.path.abspath(sys.argv[1])
FAILED = "KV/Range from"  # in the debug line for a request that has failed


def fill(descriptor):
    """Writes newlines until a write would block. Leaves the descriptor in blocking mode."""
    os.set_blocking(descriptor, False)
    for size in (4096, 1):
        with contextlib.suppress(BlockingIOError):
            while True:
                os.write(descriptor, b"\n" * size)
    os.set_blocking(descriptor, True)


class LogOutputs(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.cluster = Cluster(RAFTD, self.folder, "--log-level=debug", "--heartbeat-interval=20",
                               "--election-timeout=200", size=1)
        (self.member,) = self.cluster.members
        self.addCleanup(self.member.stop, signal.SIGKILL)

    def keep(self, file):
        """Opens a path or takes a descriptor, until the test ends."""
        return self.enterContext(open(file, "wb+", buffering=0))

    def pipe(self):
        return map(self.keep, os.pipe())

    def start(self, *options, launcher=(), **streams):
        self.cluster.tell(self.member, *options)
        self.member.process = subprocess.Popen([*launcher, *self.member.command], cwd=self.folder,
                                               **streams)
        wait_until(self.accepts_a_write)

    def accepts_a_write(self):
        self.assertIsNone(self.member.process.poll())
        with contextlib.suppress(ConnectionError, RuntimeError):
            return self.member.call("/v3/kv/put", key=b64("key"))
        return False

    def log_failures(self, count):
        """Makes the event loop log this many lines."""
        request = json.dumps({"key": b64("key"), "revision": 999, "serializable": True}).encode()
        with contextlib.closing(self.member.connection()) as connection:
            for _ in range(count):
                connection.request("POST", "/v3/kv/range", request)
                self.assertIn(b"future revision", connection.getresponse().read())

    def check_serves_and_stops(self, output, **streams):
        self.start(f"--log-outputs={output},other.log", **streams)
        self.log_failures(20)
        self.assertEqual(self.member.stop(), 0)
        other = (self.folder / "other.log").read_text(encoding="utf-8")
        self.assertEqual(other.count(FAILED), 20)
        self.assertTrue(other.endswith(" stopped\n"), other)
        (self.folder / "other.log").unlink()

    def test_a_full_pipe(self):
        for stream in ("stderr", "stdout"):
            _, writer = self.pipe()
            fill(writer.fileno())
            self.check_serves_and_stops(stream, **{stream: writer})

    def test_a_full_pipe_when_the_clock_is_set_back(self):
        """The kernel's clock is an hour behind the one that the member read before each wait."""
        FaultyMachine(self.member).set_clock(3600)
        _, writer = self.pipe()
        fill(writer.fileno())
        self.check_serves_and_stops("stderr", stderr=writer, env=os.environ | self.member.variables)

    def test_a_full_socket_such_as_the_journals(self):
        _, writer = map(self.enterContext, socket.socketpair())
        fill(writer.fileno())
        self.check_serves_and_stops("systemd/journal", stderr=writer)

    def test_a_file_that_blocks(self):
        os.mkfifo(self.folder / "fifo")
        fill(self.keep(self.folder / "fifo").fileno())
        self.check_serves_and_stops("fifo")

    def test_a_full_disk(self):
        self.check_serves_and_stops("/dev/full")

    def test_a_pipe_without_a_reader(self):
        for stream in ("stderr", "stdout"):
            reader, writer = self.pipe()
            reader.close()
            self.check_serves_and_stops(stream, **{stream: writer})

    def test_no_other_file_takes_the_place_of_a_closed_stream(self):
        self.start("--log-outputs=stdout,stderr", launcher=["sh", "-c", 'exec "$@" >&- 2>&-', "sh"])
        files = Path(f"/proc/{self.member.process.pid}/fd")
        self.assertEqual([os.readlink(files / stream) for stream in "12"], 2 * [os.devnull])
        self.assertEqual(self.member.stop(), 0)

    def test_each_line_is_written_or_counted_once_the_reader_resumes(self):
        reader, writer = self.pipe()
        fill(writer.fileno())
        os.set_blocking(writer.fileno(), False)  # as some container runtimes leave it
        self.start("--log-format=json", "--log-outputs=stderr,other.log", stderr=writer)
        writer.close()
        self.log_failures(1800)  # more than the queue holds
        with subprocess.Popen(["cat"], stdin=reader, stdout=self.keep(self.folder / "read")):
            try:
                wait_until(lambda: b"dropped" in (self.folder / "read").read_bytes())
            finally:
                self.member.stop()
        lines = (self.folder / "read").read_text(encoding="utf-8").strip().splitlines()
        messages = [json.loads(line)["msg"] for line in lines]
        dropped = [int(text.split()[1]) for text in messages if text.startswith("dropped ")]
        self.assertEqual(len(messages) - len(dropped) + sum(dropped),
                         (self.folder / "other.log").read_bytes().count(b"\n"))
        self.assertEqual(messages[-1], "stopped")

    def test_a_failed_start_exits_although_its_error_cannot_be_written(self):
        _, writer = self.pipe()
        fill(writer.fileno())
        (self.folder / "a.raft").write_text("not a directory", encoding="utf-8")
        done = subprocess.run(self.member.command, cwd=self.folder, stderr=writer,
                              timeout=PATIENCE, check=False)
        self.assertEqual(done.returncode, 1)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
