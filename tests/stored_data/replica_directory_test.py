"""The library opens and recovers a replica's directory from each earlier release with nothing lost.

    replica_directory_test.py REPLICA KEY_LIST RAFT

REPLICA is replica.cpp, KEY_LIST is ../raft/net/key_list.cpp, and RAFT is the program `raft`.
Needs the loopback ports 44956 to 44960.
"""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from fixed_ports import reserved

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "raft/net"))

from key_list import ReplicaTest, contents, eventually  # noqa: E402

REPLICA, KEY_LIST, RAFT = (Path(path).resolve() for path in sys.argv[1:4])
PORT = 44960
CLUSTER_PORTS = {1: 44956, 2: 44957, 3: 44958, 4: 44959}
FOUNDERS = (1, 2, 3)


class ReplicaDirectory(unittest.TestCase):
    def test_5fd52e7f_without_an_inventory(self):
        self.check(HERE / "5fd52e7f/format-2/replica.tar.xz")

    def test_94f2edb6_with_an_inventory(self):
        self.check(HERE / "94f2edb6/format-2/replica.tar.xz")

    def check(self, archive):
        """It has every command, and accepts more."""
        with reserved([PORT]), tempfile.TemporaryDirectory() as folder:
            subprocess.run(["tar", "-xJf", archive], cwd=folder, check=True)
            for lines, expected in (("get\nadd\n", "250\n251\n"), ("get\n", "251\n")):
                done = subprocess.run([REPLICA, "replica", "1", f"127.0.0.1:{PORT}"], cwd=folder,
                                      input=lines, capture_output=True, encoding="utf-8",
                                      check=False, timeout=120)
                self.assertEqual(done.stdout, expected, done.stderr)


def keys_up_to(count):
    return " ".join(map(str, range(1, count + 1)))


class Recovered(ReplicaTest):
    """recover_cluster() wrote these directories."""

    program = KEY_LIST
    archive = HERE / "8da6f341/format-2/replicas.tar.xz"

    def test_before_its_first_start(self):
        self.check("unstarted", 140)

    def test_after_more_commands(self):
        self.check("recovered", 150)

    def check(self, directory, count):
        """It has every command, and passes them to a new member."""
        self.enterContext(reserved([PORT]))
        subprocess.run(["tar", "-xJf", self.archive, directory], cwd=self.folder, check=True)
        (self.folder / directory).rename(self.folder / "recovered-2")
        self.addresses[2] = f"127.0.0.1:{PORT}"
        added = self.add(self.start("recovered", 2), "recovered", 5)
        self.assertEqual(added.repeat("keys"), keys_up_to(count))
        self.assertEqual(added.repeat("members"), "2 5")


class RecoveredWithIncarnations(Recovered):
    archive = HERE / "8c49f260/format-2/recovered.tar.xz"


class WithIncarnations(ReplicaTest):
    """In the cluster "changed", 4 has replaced 3. In "early", founder 3 has never started."""

    program = KEY_LIST

    def setUp(self):
        super().setUp()
        self.enterContext(reserved(CLUSTER_PORTS.values()))
        self.addresses |= {number: f"127.0.0.1:{port}" for number, port in CLUSTER_PORTS.items()}
        subprocess.run(["tar", "-xJf", HERE / "8c49f260/format-2/replicas.tar.xz"],
                       cwd=self.folder, check=True)

    def start_all(self, cluster, *numbers):
        return [self.start(cluster, number, FOUNDERS) if number in FOUNDERS
                else self.start(cluster, number, verb="join") for number in numbers]

    def check(self, replicas, members):
        """Each has every command, and the last two are a majority."""
        for replica in replicas:
            self.assertEqual(replica.repeat("keys"), keys_up_to(250))
            self.assertEqual(replica.repeat("members"), members)
        replicas[0].destroy()
        self.assertGreater(int(replicas[-1].repeat("put new")), 250)

    def test_three_replicas(self):
        self.check(self.start_all("changed", 1, 2, 4), "1 2 4")

    def test_a_founder_that_has_lost_its_directory_is_rejected(self):
        """Only the stored numbers can tell that it has run before."""
        shutil.rmtree(self.folder / "changed-2")
        first, _ = self.start_all("changed", 1, 4)
        self.assertEqual(first.repeat("count"), "250")
        log = self.folder / "log"
        with log.open("wb") as errors, subprocess.Popen(
                self.command("start", "changed", 2, FOUNDERS), stdin=subprocess.PIPE,
                stderr=errors):
            eventually(lambda: b"with another directory" in log.read_bytes())

    def test_the_third_founder_first_starts_with_the_others(self):
        self.check(self.start_all("early", 1, 2, 3), "1 2 3")

    def test_the_third_founder_first_starts_after_the_others_have_run_twice(self):
        def run_two():
            replicas = self.start_all("early", 1, 2)
            self.assertEqual([replica.repeat("count") for replica in replicas], ["250", "250"])
            return replicas

        for replica in run_two():
            replica.destroy()
        self.check([*run_two(), *self.start_all("early", 3)], "1 2 3")


class WithRequestIds(ReplicaTest):
    """Each of 250 keys was its own request ID. Version 2 is in the snapshots, and 3 in the logs."""

    program = KEY_LIST

    def setUp(self):
        super().setUp()
        self.enterContext(reserved(CLUSTER_PORTS.values()))
        self.enterContext(mock.patch.dict(os.environ, KEY_LIST_VERSION="3"))
        self.addresses |= {number: f"127.0.0.1:{port}" for number, port in CLUSTER_PORTS.items()}
        subprocess.run(["tar", "-xJf", HERE / "a5bd430d/format-3/replicas.tar.xz"],
                       cwd=self.folder, check=True)

    def check(self, replica):
        for key in ("1", "250"):
            self.assertEqual(replica.repeat(f"once {key}"), key)
        self.assertEqual(replica.repeat("keys"), keys_up_to(250))
        self.assertEqual(replica.call("version"), "3")

    def test_three_replicas(self):
        for replica in [self.start("extended", number, FOUNDERS) for number in FOUNDERS]:
            self.check(replica)

    def test_a_recovery_and_a_new_member(self):
        self.recover(self.folder / "extended-2", 2)
        self.check(self.add(self.start("new", 2), "new", 5))

    def test_the_log_can_be_verified_and_listed(self):
        def wal(verb):
            return subprocess.check_output([RAFT, "wal", verb, self.folder / "extended-1/log"],
                                           encoding="utf-8")

        self.assertIn("request IDs or versions are in use", wal("verify"))
        self.assertIn("command with request ID 250, 3 bytes: 250", wal("dump"))
        self.assertIn("version 3 of the state machine", wal("dump"))


class Survivor(ReplicaTest):
    program = KEY_LIST
    keys = keys_up_to(250)

    def test_5fd52e7f(self):
        self.check("5fd52e7f/format-2/replica.tar.xz", "replica", 1, "")

    def test_94f2edb6(self):
        self.check("94f2edb6/format-2/replica.tar.xz", "replica", 1, "")

    def test_a_founder_of_4a6eadc0(self):
        self.check("4a6eadc0/format-2/replicas.tar.xz", "old-1", 1, self.keys)

    def test_an_added_member_of_4a6eadc0(self):
        self.check("4a6eadc0/format-2/replicas.tar.xz", "old-4", 4, self.keys)

    def test_a_founder_of_8da6f341(self):
        self.check("8da6f341/format-2/replicas.tar.xz", "old-2", 2, keys_up_to(140), count=140)

    def test_an_added_member_of_8c49f260(self):
        self.check("8c49f260/format-2/replicas.tar.xz", "changed-4", 4, self.keys)

    def check(self, archive, directory, number, keys, count=250):
        """It starts alone at a new address, and a new member gets every command."""
        subprocess.run(["tar", "-xJf", HERE / archive], cwd=self.folder, check=True)
        before = contents(self.folder / directory)
        self.recover(self.folder / directory, number)
        added = self.add(self.start("new", number), "new", 5)
        self.assertEqual(added.repeat("count"), str(count))
        self.assertTrue(added.repeat("keys").startswith(keys))
        self.assertEqual(added.repeat("members"), f"{number} 5")
        self.assertTrue(contents(self.folder / directory) == before)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
