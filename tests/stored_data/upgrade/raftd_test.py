"""Upgrades a cluster one member at a time under load, rolls it back, and upgrades it again.
Also runs the cases of mixed_releases.py.

    raftd_test.py RAFTD OLD_RAFTD [TEST...]
"""

import sys
import unittest
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
sys.path += [str(TESTS / "raftd/service"), str(TESTS / "raftd/processes")]

from cluster import free_ports, insist, wait_until  # noqa: E402
from grpc_cluster import GrpcCluster  # noqa: E402
from grpc_client import RequestFailed  # noqa: E402
from clients import Client, objections  # noqa: E402
from load import WRITES_WHILE_DOWN, Load  # noqa: E402
from mixed_releases import MixedReleases  # noqa: E402

NEW, OLD = (Path(path).resolve() for path in sys.argv[1:3])


class RollingUpgrade(unittest.TestCase):
    def setUp(self):
        # The long timeout keeps a busy machine from causing elections.
        self.cluster = GrpcCluster(self.addCleanup, OLD, "--snapshot-count", "100",
                                   "--election-timeout", "3000", "--trace", "trace").start()
        self.folder = Path(self.cluster.processes.folder)
        self.load = Load(self.cluster.members, self.put)
        self.addCleanup(self.load.stop)

    def put(self, member, name):
        try:
            self.cluster.client(member).call("Put", key=b"load/" + name.encode())
        except RequestFailed:
            return False
        return True

    def term(self):
        return self.cluster.status(self.cluster.leader()).raftTerm

    def snapshots_sent(self):
        return sum(trace.read_bytes().count(b'"InstallSnapshot"')
                   for trace in (self.folder / "trace").iterdir())

    def replace(self, member, program):
        term, elections = self.term(), int(member is self.cluster.leader())
        self.assertEqual(member.stop(), 0, member.log())
        self.load.wait_for_writes(self.cluster.running(), WRITES_WHILE_DOWN)
        snapshots = self.snapshots_sent()
        member.command[0] = program
        member.start()
        self.cluster.wait_until_ready()
        self.load.wait_for_writes(self.cluster.members, 20)
        self.assertEqual(self.term(), term + elections)
        wait_until(lambda: self.snapshots_sent() > snapshots)

        # It also leads, so each version forwards to the other.
        self.cluster.move_leader(member)
        self.load.wait_for_writes(self.cluster.members, 20)
        self.add_and_remove_a_member(member)

    def add_and_remove_a_member(self, leader):
        """The leader first checks the health of all voters, whichever version they run."""
        client = self.cluster.client(leader)
        url = f"http://127.0.0.1:{free_ports(1)[0]}"
        client.call("MemberRemove", ID=client.call("MemberAdd", peerURLs=[url]).member.ID)

    def test_upgrade_rollback_and_second_upgrade(self):
        members = self.cluster.members
        sharers = [Client(self.cluster, seed, ["a", "b", "c"]) for seed in range(2)]
        for client in sharers:
            client.daemon = True
            client.start()
        for program in (NEW, OLD, NEW):
            self.cluster.move_leader(members[0])
            for member in members:
                self.replace(member, program)
        self.load.stop()
        for client in sharers:
            client.ends = True
            client.join()
        print(self.load.summary())

        written = {b"load/" + name.encode() for _, name, _ in self.load.acknowledged}
        stores = [self.cluster.client(member).call("Range", key=b"load/", range_end=b"load0").kvs
                  for member in members]
        self.assertEqual(written - {kv.key for kv in stores[0]}, set())
        self.assertTrue(stores[0] == stores[1] == stores[2])
        self.assertEqual(objections(NEW.with_name("raft"), sharers, self.folder), [])


class MixedMembers(MixedReleases, unittest.TestCase):
    old, new = OLD, NEW

    def setUp(self):
        super().setUp()
        self.cluster = GrpcCluster(self.addCleanup, NEW)
        self.members = self.cluster.members

    def call(self, server, method, **request):
        return insist(lambda: self.cluster.client(self.members[server]).call(method, **request))

    def launch(self, server, program):
        self.members[server].command[0] = program
        self.members[server].start()

    def halt(self, server):
        self.assertEqual(self.members[server].stop(), 0, self.members[server].log())

    def join(self, program):
        self.cluster.processes.add("d")
        self.cluster.processes.catch_up(*self.cluster.running())  # it may ask any of them
        self.launch(3, program)
        wait_until(lambda: not any(
            member.isLearner for member in self.call(0, "MemberList", linearizable=True).members))
        return 3

    def put(self, server, key):
        self.call(server, "Put", key=key.encode())

    def keys(self, server):
        found = self.call(server, "Range", key=b"\0", range_end=b"\0")
        return {kv.key.decode() for kv in found.kvs}


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:], verbosity=2)
