#!/usr/bin/python3
"""A new cluster waits for all founders, and an empty, old or foreign directory serves nothing.

    wrong_directory_test.py RAFTD [TEST]
"""

import json
import os
import shutil
import signal
import struct
import subprocess
import sys
import unittest

from cluster import PATIENCE, free_ports, insist, wait_until
from failing_calls import file_states
from grpc_client import ALL_KEYS, Client, Error, error_of
from grpc_cluster import GrpcCluster
from peer_client import crc32c
from scrape import get

RAFTD = os.path.abspath(sys.argv[1])
QUICK = ("--heartbeat-interval", "50", "--election-timeout", "500")
NOT_FORMED = "the cluster has not formed: waiting for "
OLD_COPY = "the data directory is an old copy"


def start(member, *options):
    """The options apply to this start only."""
    command, member.command = member.command, [*member.command, *options]
    member.start()
    member.command = command


def raftd(member, *words):
    return subprocess.run([RAFTD, *words], cwd=member.folder, capture_output=True,
                          encoding="utf-8", timeout=PATIENCE, check=False)


def set_aside(member, name):
    """Moves the member's directory, and returns its new path."""
    return member.directory().rename(member.directory().with_suffix("." + name))


def put_back(member, directory):
    shutil.rmtree(member.directory())
    directory.rename(member.directory())


def with_checksum(body):
    return struct.pack("<I", crc32c(body)) + body


def set_incarnation(member, peer_id, number):
    """Changes the number that the member has stored for a peer. None deletes it."""
    incarnations, inventory = (member.directory() / name for name in ("incarnations", "inventory"))
    old = incarnations.read_bytes()
    entries = [(slot, owner, number if owner == peer_id else stored)
               for slot, owner, stored in struct.iter_unpack("<BQQ", old[4:])]
    new = with_checksum(b"".join(struct.pack("<BQQ", *entry) for entry in entries
                                 if entry[2] is not None))
    assert new != old and old in inventory.read_bytes()
    incarnations.write_bytes(new)
    inventory.write_bytes(with_checksum(inventory.read_bytes()[4:].replace(old, new)))


class ThreeMembers(unittest.TestCase):
    def setUp(self):
        self.cluster = GrpcCluster(self.addCleanup, RAFTD, *QUICK)
        self.processes = self.cluster.processes
        self.a, self.b, self.c = self.cluster.members

    def put(self, member, key):
        insist(lambda: self.cluster.client(member).call("Put", key=key.encode()))

    def assert_keys(self, *keys):
        """Every running member serves exactly these keys."""
        for member in self.cluster.running():
            found = insist(lambda at=member: self.cluster.client(at).call("Range", **ALL_KEYS))
            self.assertCountEqual([kv.key.decode() for kv in found.kvs], keys, member.name)

    def assert_one_history(self):
        for member in self.cluster.members:
            self.assertNotIn("another history", member.log())

    def assert_refused(self, member, status, cause):
        member.start()
        self.assertEqual(member.ended(), status, member.log())
        self.assertIn(cause, member.log()[member.before:])

    def remove(self, member):
        member_id = self.cluster.id_of(member)
        self.cluster.move_leader(self.a)
        insist(lambda: self.cluster.client(self.a).call("MemberRemove", ID=member_id))
        member.stop()
        self.cluster.members.remove(member)

    def add(self, name):
        """Returns when the new member is a voter."""
        member = self.processes.add(name)
        self.cluster.wait_until_ready()  # it may ask any member for its identity
        member.start()
        self.cluster.wait_until_ready()
        wait_until(lambda: not self.cluster.status(member).isLearner)
        return member


class Founding(ThreeMembers):
    def assert_waits(self, member, names):
        reason = NOT_FORMED + names
        member.wait_until_it_says(reason + ".")
        member.wait_until_it_says("serving HTTP")
        status, text = get(member.client_url, "/health")
        self.assertEqual((status, json.loads(text)),
                         (503, {"health": "false", "reason": "RAFT NO LEADER: " + reason}))
        status, text = get(member.client_url, "/readyz")
        self.assertEqual(status, 503)
        self.assertIn(reason, text)
        self.assertEqual(get(member.client_url, "/livez")[0], 200)

        client = self.enterContext(Client(member.client_url))
        self.assertIn(reason, client.call("Status").errors)
        for call in (client.start("Put", key=b"unfounded"),
                     client.start("Authenticate", name="root", password="secret"),
                     client.start("Lock", name=b"lock", lease=1),
                     client.start("Range", serializable=True, key=b"one"),
                     client.start("Range", serializable=True, **ALL_KEYS)):
            self.assertEqual(error_of(call), Error("UNAVAILABLE", reason))
        for options in ((), ("--local",)):
            saved = raftd(member, "snapshot", "save", "backup", "--endpoint", member.client_url,
                          *options)
            self.assertEqual(saved.returncode, 1)
            self.assertIn(reason, saved.stderr)
            self.assertNotIn("backup", os.listdir(member.folder))

    def test_a_founder_names_the_missing_founders(self):
        self.a.start()
        self.assert_waits(self.a, "b, c")
        self.b.start()
        self.assert_waits(self.a, "c")
        self.c.start()
        self.assert_keys()
        for member in self.cluster.members:
            self.assertEqual(get(member.client_url, "/readyz")[0], 200)
            self.assertEqual(self.cluster.status(member).errors, [])

    def test_the_health_check_is_json_whatever_the_names(self):
        self.b.name, self.c.name = 'b"\\', "c\té"
        self.processes.tell(self.a)
        self.a.start()
        self.a.wait_until_it_says("serving HTTP")
        reason = json.loads(get(self.a.client_url, "/health")[1])["reason"]
        self.assertIn(NOT_FORMED + 'b"\\', reason)

    def test_two_empty_directories_serve_nothing(self):
        self.cluster.start()
        self.put(self.a, "kept")
        self.processes.stop()
        volumes = {member: set_aside(member, "volume") for member in (self.b, self.c)}
        for member in volumes:
            member.start()
        for member in volumes:
            self.assert_waits(member, "a")

        self.a.start()
        for member, volume in volumes.items():
            self.assertEqual(member.ended(), 2)
            self.assertIn("already been bootstrapped with another data directory", member.log())
            put_back(member, volume)
        for member in volumes:
            member.start()
        self.assert_keys("kept")
        self.assert_one_history()

    def start_over(self, member):
        member.stop()
        shutil.rmtree(member.directory())
        member.start()

    def test_a_founder_starts_over_after_it_has_met_another(self):
        self.a.start()
        self.b.start()
        for member in (self.a, self.b):
            member.wait_until_it_says(NOT_FORMED + "c.")
        self.start_over(self.b)
        self.c.start()
        self.put(self.b, "first")
        self.assert_keys("first")
        self.assert_one_history()

    def test_a_founder_starts_over_after_a_wrong_token(self):
        self.a.start()
        self.b.start()
        start(self.c, "--initial-cluster-token", "mistaken")
        self.c.wait_until_it_says("cluster ID mismatch")
        self.a.wait_until_it_says(NOT_FORMED + "c.")
        self.start_over(self.c)
        self.put(self.c, "first")
        self.assert_keys("first")


class OldCopies(ThreeMembers):
    def setUp(self):
        super().setUp()
        self.cluster.start()
        self.put(self.a, "old")
        self.assert_keys("old")
        self.member, self.bystander = self.cluster.followers()
        self.copy = self.member.directory().with_suffix(".copy")

    def copy_before_a_restart(self):
        self.member.stop()
        shutil.copytree(self.member.directory(), self.copy)
        self.member.start()

    def write_and_go_back(self):
        """Returns the right directory."""
        self.bystander.stop()  # so that the write depends on the member
        self.put(self.member, "new")
        self.bystander.start()
        self.assert_keys("old", "new")
        self.member.stop(signal.SIGKILL)
        right = set_aside(self.member, "right")
        self.copy.rename(self.member.directory())
        return right

    def assert_only_the_copy_is_refused(self, right):
        member = self.member
        self.assert_refused(member, 2, OLD_COPY)
        self.assertIn("remove the member from the cluster", member.log())
        self.put(self.bystander, "later")
        others = self.cluster.running()
        self.assertEqual(self.processes.stop(), [0, 0])

        self.assert_refused(member, 2, OLD_COPY)  # with no peer to ask
        verified = raftd(member, "wal", "verify", member.directory())
        self.assertEqual(verified.returncode, 1)
        self.assertIn(OLD_COPY, verified.stdout)

        put_back(member, right)
        for one in (member, *others):
            one.start()
        self.assert_keys("old", "new", "later")
        self.assert_one_history()

    def test_a_copy_from_before_a_restart_is_refused(self):
        self.copy_before_a_restart()
        right = self.write_and_go_back()
        for other in self.cluster.running():  # they forget what the member has acknowledged
            other.stop()
            other.start()
            self.cluster.wait_until_ready()
        self.assert_only_the_copy_is_refused(right)

    def test_a_copy_from_the_latest_run_is_refused(self):
        self.member.process.send_signal(signal.SIGSTOP)
        os.waitpid(self.member.process.pid, os.WUNTRACED)
        shutil.copytree(self.member.directory(), self.copy)
        self.member.process.send_signal(signal.SIGCONT)
        self.assert_only_the_copy_is_refused(self.write_and_go_back())

    def test_a_refused_copy_can_force_a_new_cluster(self):
        self.copy_before_a_restart()
        self.write_and_go_back()
        self.assert_refused(self.member, 2, OLD_COPY)
        self.processes.stop()
        start(self.member, "--force-new-cluster")
        self.put(self.member, "forced")
        self.assertEqual(self.member.stop(), 0)
        self.assertEqual(raftd(self.member, "wal", "verify", self.member.directory()).returncode, 0)
        self.member.start()
        self.assert_keys("old", "forced")


class OtherClusters(ThreeMembers):
    def setUp(self):
        super().setUp()
        self.cluster.start()
        self.put(self.a, "ours")

    def test_the_directory_of_another_cluster_is_refused(self):
        self.a.stop()
        own = set_aside(self.a, "own")
        for size in (3, 1):
            other = GrpcCluster(self.addCleanup, RAFTD, *QUICK, size=size).start()
            namesake = other.members[0]
            namesake.stop()
            shutil.rmtree(self.a.directory(), ignore_errors=True)
            shutil.move(namesake.directory(), self.a.directory())
            before = file_states(self.a.directory())
            self.assert_refused(self.a, 1, "belongs to another cluster")
            self.assertIn(namesake.peer_url.removeprefix("http://"), self.a.log())
            self.assertEqual(file_states(self.a.directory()), before)
        put_back(self.a, own)
        self.a.start()
        self.assert_keys("ours")

    def test_an_out_of_date_initial_cluster_still_starts(self):
        self.remove(self.c)
        self.remove(self.b)
        self.a.heard_at = f"http://127.0.0.1:{free_ports(1)[0]}"
        self.cluster.client(self.a).call("MemberUpdate", ID=self.cluster.id_of(self.a),
                                         peerURLs=[self.a.heard_at])
        self.a.stop()
        self.a.command[self.a.command.index("--listen-peer-urls") + 1] = self.a.heard_at
        self.a.start()  # none of the three addresses in its list is still in use
        self.assert_keys("ours")

    def rebuild(self):
        """Founds the cluster again at the same addresses. Only c keeps its earlier directory."""
        self.processes.stop()
        earlier = {member: set_aside(member, "earlier") for member in self.cluster.members}
        self.cluster.start()
        self.put(self.a, "rebuilt")
        self.assert_keys("rebuilt")
        self.processes.stop()
        put_back(self.c, earlier[self.c])

    def assert_a_and_b_keep_serving(self):
        live, forgotten = (self.a, self.b), self.c
        self.processes.start()
        self.cluster.members = list(live)
        for restarted in ((), (self.a,), live):
            for member in restarted:
                self.assertEqual(member.stop(), 0)
            for member in restarted:  # it meets the forgotten machine before its live peer
                member.start()
                member.wait_until_it_says("another history")
            for member in live:
                member.wait_until_it_says("another history")
                self.put(member, "rebuilt")
            self.assert_keys("rebuilt")
        forgotten.wait_until_it_says("another history")
        self.assertEqual(self.processes.stop(), [0, 0, 0])

    def test_a_forgotten_machine_stops_no_member_of_a_rebuilt_cluster(self):
        self.rebuild()
        self.assert_a_and_b_keep_serving()

    def test_a_forgotten_machine_stops_no_member_that_0_9_has_founded_without_it(self):
        forgotten = self.cluster.id_of(self.c)
        self.rebuild()
        for member in (self.a, self.b):
            set_incarnation(member, forgotten, None)
            (member.directory() / "starts").unlink(missing_ok=True)
        self.assert_a_and_b_keep_serving()


class RemovedMembers(ThreeMembers):
    def test_a_dispute_about_a_removed_member_does_not_split_the_cluster(self):
        self.cluster.start()
        removed = self.cluster.id_of(self.b)
        self.remove(self.b)
        self.add("d")
        self.processes.stop()
        set_incarnation(self.c, removed, 12345)  # in release 0.8, c met b's second directory

        self.cluster.start()
        self.add("e")
        for member in self.cluster.members:
            self.put(member, member.name)
        self.assert_keys("a", "c", "d", "e")
        self.assert_one_history()


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
