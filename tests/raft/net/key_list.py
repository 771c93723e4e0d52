"""Runs key_list.cpp: replicas of raft::net as processes on loopback."""

import contextlib
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "raftd/service"))

from cluster import free_ports  # noqa: E402

DEADLINE = 120  # seconds; only a stuck cluster takes this long


def contents(directory):
    return {path: path.is_file() and path.read_bytes() for path in directory.rglob("*")}


def eventually(condition):
    """Returns the condition's first true value."""
    deadline = time.monotonic() + DEADLINE
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError("the condition never became true")
        time.sleep(0.02)
    return value


class Replica(subprocess.Popen):
    def __init__(self, command):
        super().__init__(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")

    def call(self, line):
        print(line, file=self.stdin, flush=True)
        return self.stdout.readline().strip()

    def repeat(self, line):
        """Calls until the outcome is known and is not a rejection."""
        return eventually(lambda: {self.call(line)} - {"rejected", "unknown"}).pop()

    def destroy(self):
        """Sends SIGKILL and waits."""
        with contextlib.suppress(BrokenPipeError), self:  # it may be dead, with input unsent
            self.kill()


class ReplicaTest(unittest.TestCase):
    """Replica 2 of the cluster "old" has the directory old-2, and so on."""

    program = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.addresses = {number: f"127.0.0.1:{port}"
                          for number, port in enumerate(free_ports(6), start=1)}

    def command(self, verb, cluster, number, founders=()):
        members = [f"{each}={self.addresses[each]}" for each in founders or [number]]
        return [self.program, verb, self.folder / f"{cluster}-{number}", cluster, str(number),
                *members]

    def start(self, cluster, number, founders=(), verb="start"):
        replica = Replica(self.command(verb, cluster, number, founders))
        self.addCleanup(replica.destroy)
        return replica

    def add(self, member, cluster, number):
        replica = self.start(cluster, number, verb="join")
        member.repeat(f"add {number} {self.addresses[number]}")
        return replica

    def recover(self, source, number):
        """Writes the directory of the cluster "new". Returns the last term and index."""
        done = subprocess.run([*self.command("recover", "new", number), source], check=False,
                              capture_output=True, encoding="utf-8", timeout=DEADLINE)
        self.assertEqual(done.returncode, 0, done.stderr)
        return tuple(map(int, done.stdout.split()))
