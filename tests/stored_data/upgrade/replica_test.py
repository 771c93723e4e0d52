"""Upgrades three replicas of raft::net one at a time under load, rolls them back, and upgrades them
again. Also runs the cases of mixed_releases.py.

    replica_test.py REPLICA KEY_LIST OLD_PROGRAMS [TEST...]

REPLICA is ../replica.cpp, and KEY_LIST is ../../raft/net/key_list.cpp. The folder OLD_PROGRAMS has
the old release's counting-replica and key-list.
"""

import os
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path
from unittest import mock

TESTS = Path(__file__).resolve().parents[2]
sys.path += [str(TESTS / "raftd/service"), str(TESTS / "raft/net")]

from cluster import free_ports  # noqa: E402
from key_list import ReplicaTest, eventually  # noqa: E402
from load import DEADLINE, WRITES_WHILE_DOWN, Load  # noqa: E402
from mixed_releases import MixedReleases  # noqa: E402

NEW, KEY_LIST, OLD_PROGRAMS = (Path(path).resolve() for path in sys.argv[1:4])
OLD = OLD_PROGRAMS / "counting-replica"
NEVER = 3600  # an election timeout that outlasts the test, in seconds


class Replica:
    def __init__(self, folder, number, addresses):
        self.name = str(number)
        self.arguments = [Path(folder, self.name), self.name, *addresses]
        self.lock = threading.Lock()
        self.process = None

    def start(self, program, election_timeout):
        environment = {**os.environ, "ELECTION_TIMEOUT": str(election_timeout)}
        with self.lock:
            self.process = subprocess.Popen([program, *self.arguments], stdin=subprocess.PIPE,
                                            stdout=subprocess.PIPE, encoding="utf-8",
                                            env=environment)

    def stop(self):
        """Ends its input, and returns its exit code."""
        with self.lock:
            process, self.process = self.process, None
        if process:
            process.communicate(timeout=DEADLINE)
        return process and process.returncode

    def call(self, line):
        with self.lock:
            if not self.process:
                return "rejected"
            print(line, file=self.process.stdin, flush=True)
            return self.process.stdout.readline().strip()


class RollingUpgrade(unittest.TestCase):
    def start(self, programs, election_timeouts):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        addresses = [f"127.0.0.1:{port}" for port in free_ports(3)]
        self.replicas = [Replica(folder, number, addresses) for number in (1, 2, 3)]
        for replica, program, timeout in zip(self.replicas, programs, election_timeouts):
            replica.start(program, timeout)
            self.addCleanup(replica.stop)
        self.results = []
        self.load = Load(self.replicas, self.add)
        self.addCleanup(self.load.stop)
        self.load.wait_for_writes(self.replicas, 20)

    def add(self, replica, _name):
        result = replica.call("add")
        self.results.append(result)
        return result.isdigit()

    def replace(self, replica, program, election_timeout=1):
        self.assertEqual(replica.stop(), 0)
        others = [other for other in self.replicas if other is not replica]
        self.load.wait_for_writes(others, WRITES_WHILE_DOWN)
        replica.start(program, election_timeout)
        self.load.wait_for_writes(self.replicas, 20)

    def test_upgrade_rollback_and_second_upgrade(self):
        self.start([OLD, OLD, OLD], [1, 1, 1])
        for program in (NEW, OLD, NEW):
            # The leader goes last, so it serves followers of the other version.
            leader = self.replicas[0].call("leader")
            for replica in sorted(self.replicas, key=lambda replica: replica.name == leader):
                self.replace(replica, program)
        self.check_counts()

    def test_a_stopping_leader_hands_over_to_an_old_follower(self):
        self.check_handover([NEW, OLD, OLD])

    def test_a_stopping_leader_hands_over_to_followers_of_both_versions(self):
        self.check_handover([NEW, NEW, OLD])

    def check_handover(self, programs):
        """Only the first replica can time out, so writes resume only if it hands over."""
        self.start(programs, [5, NEVER, NEVER])  # a busy machine must not depose it
        self.replace(self.replicas[0], NEW, NEVER)
        self.check_counts()

    def check_counts(self):
        self.load.stop()
        print(self.load.summary())

        # A lost command would make a later one return the same count.
        counts = [int(result) for result in self.results if result.isdigit()]
        self.assertEqual(len(set(counts)), len(counts))
        (final,) = {int(replica.call("get")) for replica in self.replicas}
        self.assertGreaterEqual(final, max(counts))
        self.assertLessEqual(final, len(counts) + self.results.count("unknown"))


class MixedReplicas(MixedReleases, ReplicaTest):
    old, new = OLD_PROGRAMS / "key-list", KEY_LIST

    def setUp(self):
        super().setUp()
        self.replicas = {}

    def launch(self, server, program):
        self.program = program
        self.replicas[server] = self.start("mixed", server + 1, founders=(1, 2, 3))

    def halt(self, server):
        replica = self.replicas.pop(server)
        replica.communicate(timeout=DEADLINE)
        self.assertEqual(replica.returncode, 0)

    def join(self, program):
        self.program = program
        self.replicas[3] = self.add(self.replicas[0], "mixed", 4)
        return 3

    def put(self, server, key):
        self.replicas[server].repeat(f"put {key}")

    def keys(self, server):
        return set(self.replicas[server].repeat("keys").split())

    def test_the_new_format_waits_for_the_last_old_replica(self):
        self.enterContext(mock.patch.dict(os.environ, KEY_LIST_VERSION="1"))
        for server, program in enumerate((self.new, self.new, self.old)):
            self.launch(server, program)
        for key in range(250):
            self.put(key % 3, key)
        for server in (0, 1):
            eventually(lambda: "replica 3 runs release 0.9" in self.replicas[server].call("why a"))
            self.assertEqual(self.replicas[server].call("version"), "0")
        self.halt(0)
        self.launch(0, self.old)  # nothing is in the new format yet
        self.assertGreaterEqual(len(self.keys(0)), 250)

        for server in (0, 2):
            self.halt(server)
            self.launch(server, self.new)
        self.assertEqual(len({self.replicas[server].repeat("once a") for server in range(3)}), 1)
        eventually(lambda: self.replicas[0].call("version") == "1")
        for more_keys in (0, 250):  # it is in the log, and then in a snapshot too
            for key in range(more_keys):
                self.put(0, key)
            self.halt(0)
            self.launch(0, self.old)
            self.assertEqual(self.replicas[0].wait(DEADLINE), 1)
            self.launch(0, self.new)
            self.assertIn("a", self.keys(0))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[4:], verbosity=2)
