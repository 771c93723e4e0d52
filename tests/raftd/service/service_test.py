#!/usr/bin/python3
"""Three members as processes, talked to by a program that nobody here wrote: etcdctl.

    service_test.py RAFTD
"""

import json
import os
import resource
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

from cluster import PATIENCE, Cluster, begun_for, environment, free_ports, insist, wait_until
from faulty_machine import replace_in_memory

RAFTD = os.path.abspath(sys.argv[1])


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class ThreeMembers(unittest.TestCase):
    """One cluster for all tests; each has keys of its own."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = begun_for(cls, RAFTD)

    def etcdctl(self, *words, **more):
        """What etcdctl prints."""
        return self.cluster.etcdctl(*words, **more)

    def test_what_one_member_is_told_every_member_knows(self):
        first, second, third = self.cluster.members
        self.assertEqual(self.etcdctl("put", "greeting", "hello", at=first), "OK")
        for member in (first, second, third):
            self.assertEqual(self.etcdctl("get", "greeting", at=member), "greeting\nhello")

    def test_a_transaction_takes_one_branch(self):
        self.etcdctl("put", "txn", "old")
        txn = 'value("txn") = "old"\n\nput txn new\n\nget txn\n\n'
        self.assertEqual(self.etcdctl("txn", typed=txn).split(), ["SUCCESS", "OK"])
        self.assertEqual(self.etcdctl("txn", typed=txn).split(), ["FAILURE", "txn", "new"])

    def test_a_key_ends_with_its_lease(self):
        lease = self.etcdctl("lease", "grant", "3").split()[1]
        self.etcdctl("put", "leased", "for a while", "--lease", lease)
        wait_until(lambda: not self.etcdctl("get", "leased"))
        self.assertIn("already expired", self.etcdctl("lease", "timetolive", lease))

    def test_a_lease_lives_as_long_as_its_client(self):
        lease = self.etcdctl("lease", "grant", "60").split()[1]
        for member in self.cluster.members:
            self.assertIn("keepalived with TTL(60)",
                          self.etcdctl("lease", "keep-alive", "--once", lease, at=member))
        self.assertIn("revoked", self.etcdctl("lease", "revoke", lease))

    def test_the_next_leader_knows_what_the_killed_one_has_answered(self):
        self.etcdctl("put", "kept", "by the others")
        killed = self.cluster.leader()
        killed.stop(signal.SIGKILL)
        self.assertEqual(self.etcdctl("get", "kept", f"--command-timeout={PATIENCE}s"),
                         "kept\nby the others")
        self.etcdctl("put", "missed", "by one")
        killed.start()
        self.cluster.leader()
        self.assertEqual(self.etcdctl("get", "missed", at=killed), "missed\nby one")

    def test_who_is_asked_to_stop_hands_over(self):
        cluster = begun_for(self, RAFTD)
        stopped = cluster.leader()
        for member in set(cluster.members) - {stopped}:  # left alone, they would outwait the test
            member.stop()
            member.command += ["--election-timeout", "50000"]
            member.start()
            member.wait_until_it_says("elected leader")
        cluster.catch_up()
        self.assertEqual(stopped.stop(), 0, stopped.log())
        cluster.leader()

    def test_a_watch_leaves_a_member_that_has_lost_the_others(self):
        stays, *others = self.cluster.members
        with subprocess.Popen(self.cluster.command("watch", "lonely", at=stays),
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                              encoding="utf-8", env=environment()) as watch:
            time.sleep(0.3)
            for member in others:
                member.stop(signal.SIGKILL)
            said = watch.communicate(timeout=PATIENCE)
        for member in others:
            member.start()
        self.cluster.leader()
        self.assertIn("no leader", "".join(said))

    def test_a_leader_that_may_have_been_deposed_renews_no_lease(self):
        lease = self.etcdctl("lease", "grant", "600").split()[1]
        leader = self.cluster.leader()
        self.addCleanup(insist, self.cluster.catch_up)
        for member in set(self.cluster.members) - {leader}:
            member.stop(signal.SIGKILL)
            self.addCleanup(member.start)
        connection = leader.connection()
        self.addCleanup(connection.close)
        connection.request("POST", "/v3/lease/keepalive", json.dumps({"ID": str(int(lease, 16))}))
        connection.sock.settimeout(0.5)
        self.assertRaises(TimeoutError, connection.getresponse)

    def test_a_flipped_bit_raises_the_alarm_until_its_member_is_gone(self):
        cluster = begun_for(self, RAFTD, "--corrupt-check-time", "1s")
        cluster.etcdctl("put", "balance", "exactly 1000 coins")
        cluster.catch_up()
        time.sleep(1.5)
        self.assertEqual(cluster.etcdctl("alarm", "list"), "")
        odd = (set(cluster.members) - {cluster.leader()}).pop()
        number = cluster.list()[odd.name][0]
        replace_in_memory(odd, b"exactly 1000 coins", b"exactly 9000 coins")
        wait_until(lambda: f"{int(number, 16)} alarm:CORRUPT" in cluster.etcdctl("alarm", "list"))
        with self.assertRaisesRegex(RuntimeError, "corrupt cluster"):
            cluster.etcdctl("get", "balance", at=odd)
        odd.stop()
        cluster.etcdctl("member", "remove", number)
        cluster.etcdctl("alarm", "disarm")
        self.assertEqual(cluster.etcdctl("get", "balance"), "balance\nexactly 1000 coins")


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class MembersThatChange(unittest.TestCase):
    """Whoever comes and goes, clients notice nothing."""

    def setUp(self):
        self.cluster = begun_for(self, RAFTD, "--heartbeat-interval", "50",
                                 "--election-timeout", "500")
        self.written = 0

    def check_keys(self):
        """Writes a key, and reads all that were written."""
        self.written += 1
        insist(lambda: self.cluster.etcdctl("put", f"key/{self.written}", "x"))
        keys = self.cluster.etcdctl("get", "key/", "--prefix", "--keys-only").split()
        self.assertEqual(len(keys), self.written)

    def remove(self, member):
        """Removes it, and waits until its process has ended by itself."""
        self.cluster.etcdctl("member", "remove", self.cluster.list()[member.name][0])
        self.assertEqual(member.ended(), 2)  # systemd does not start it again
        self.cluster.members.remove(member)
        self.assertEqual(member.log().count("was removed from the cluster"), 1)

    def test_all_are_replaced_one_by_one(self):
        cluster = self.cluster
        self.check_keys()
        learner = cluster.add("d", "--learner")
        self.assertEqual(cluster.list()[""][1], "unstarted")
        with self.assertRaisesRegex(RuntimeError, "in sync with leader"):
            cluster.etcdctl("member", "promote", cluster.list()[""][0])
        learner.start()
        learner.wait_until_it_says("elected leader")
        self.check_keys()
        self.assertEqual(cluster.list()["d"][5], "true")
        insist(lambda: cluster.etcdctl("member", "promote", cluster.list()["d"][0]))
        self.assertEqual(cluster.list()["d"][5], "false")
        self.check_keys()
        self.remove(cluster.leader())
        self.check_keys()
        cluster.add("e").start()
        wait_until(lambda: cluster.list().get("e", [""] * 6)[5] == "false")
        self.check_keys()
        for member in [m for m in cluster.members if m.name in "abc"]:
            self.remove(member)
            self.check_keys()
        self.assertEqual(sorted(cluster.list()), ["d", "e"])
        cluster.stop(signal.SIGKILL)
        cluster.start()
        cluster.leader()
        self.check_keys()

    def test_who_was_removed_while_away_hears_so(self):
        away = self.cluster.members[0]
        away.stop(signal.SIGKILL)
        self.cluster.leader()
        self.cluster.etcdctl("member", "remove", self.cluster.list()["a"][0])
        other = self.cluster.add("d")
        other.start()
        other.wait_until_it_says("elected leader")
        away.start()
        away.wait_until_it_says("was removed from the cluster")
        self.assertEqual(away.ended(), 2)
        self.check_keys()

    def test_a_member_moves(self):
        moved = self.cluster.members[1]
        moved.stop()
        self.cluster.leader()
        before, moved.peer_url = moved.peer_url, f"http://127.0.0.1:{free_ports(1)[0]}"
        self.cluster.etcdctl("member", "update", self.cluster.list()["b"][0],
                             "--peer-urls=" + moved.peer_url)
        moved.command = [moved.peer_url if word == before else word for word in moved.command]
        self.check_keys()
        moved.start()
        self.cluster.leader()
        self.assertEqual(self.cluster.etcdctl("get", "key/1", at=moved), "key/1\nx")

    def test_who_has_lost_its_directory_does_not_come_back(self):
        member = self.cluster.add("d")
        member.start()
        member.wait_until_it_says("elected leader")
        member.stop(signal.SIGKILL)
        shutil.rmtree(os.path.join(self.cluster.folder, "d.raft"))
        member.start()
        self.assertEqual(member.ended(), 1)
        self.assertIn("has started before", member.log())
        self.check_keys()

    def test_nor_does_a_founder_even_if_all_have_started_again(self):
        founder = self.cluster.members[0]
        for other in "bc":
            founder.wait_until_it_says(f"connected to {other}")
        self.check_keys()
        self.cluster.stop(signal.SIGKILL)
        directory = os.path.join(self.cluster.folder, "a.raft")
        os.rename(directory, directory + ".unmounted")
        self.cluster.start()
        self.assertEqual(founder.ended(), 2)
        self.assertIn("has already been bootstrapped", founder.log())
        # With its own directory it is welcome again, but not with half of it.
        shutil.rmtree(directory)
        os.rename(directory + ".unmounted", directory)
        founder.start()
        self.cluster.leader()
        self.cluster.catch_up()
        self.assertEqual(founder.stop(), 0)
        shutil.rmtree(os.path.join(directory, "log"))
        founder.start()
        self.assertEqual(founder.ended(), 1)
        self.assertIn("a.raft/log: this directory is missing", founder.log())
        self.check_keys()


class OneMember(unittest.TestCase):
    """What a member says that cannot run."""

    def setUp(self):
        self.folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.folder)

    def refused(self, *options):
        """The exit code and the words of a member that does not start."""
        done = subprocess.run([RAFTD, *options], capture_output=True, encoding="utf-8",
                              cwd=self.folder, timeout=PATIENCE, check=False)
        return done.returncode, done.stderr

    def test_a_port_in_use_is_named(self):
        cluster = Cluster(RAFTD, self.folder, size=1)
        self.addCleanup(cluster.stop, signal.SIGKILL)
        cluster.start()
        (member,) = cluster.members
        member.wait_until_it_says("serving HTTP")
        code, said = self.refused("--name", "other", "--listen-peer-urls", member.peer_url)
        self.assertEqual(code, 1)
        self.assertIn(f"cannot listen on {member.peer_url.removeprefix('http://')}", said)
        code, said = self.refused("--name", "a", "--listen-peer-urls", member.peer_url)
        self.assertEqual(code, 1)
        self.assertIn("a.raft", said)

    def test_a_member_whose_disk_fails_stops_and_says_so(self):
        def full_disk():  # no file may become so large as a segment of the log
            resource.setrlimit(resource.RLIMIT_FSIZE, (1 << 20, 1 << 20))

        client, peer = free_ports(2)
        done = subprocess.run(
            [RAFTD, "--listen-client-urls", f"http://127.0.0.1:{client}",
             "--listen-peer-urls", f"http://127.0.0.1:{peer}", "--listen-client-http-urls", "none"],
            capture_output=True, encoding="utf-8", cwd=self.folder, timeout=PATIENCE, check=False,
            preexec_fn=full_disk)
        self.assertEqual(done.returncode, 1)
        self.assertIn("fatal error: ", done.stderr)

    @unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
    def test_a_store_that_is_full_can_be_read(self):
        cluster = begun_for(self, RAFTD, "--quota-backend-bytes", "2000", size=1)
        cluster.etcdctl("put", "small", "x")
        with self.assertRaisesRegex(RuntimeError, "mvcc: database space exceeded"):
            cluster.etcdctl("put", "large", "x" * 2000)
        wait_until(lambda: "alarm:NOSPACE" in cluster.etcdctl("alarm", "list"))
        self.assertEqual(cluster.etcdctl("get", "small"), "small\nx")

    def test_other_machines_are_not_listened_to_by_default(self):
        for option in ("client", "peer", "client-http"):
            for address in ("0.0.0.0", "127.example.com"):
                code, said = self.refused(f"--listen-{option}-urls", f"http://{address}:2379")
                self.assertEqual(code, 2)
                self.assertIn("--insecure", said)

    def test_a_member_that_the_cluster_does_not_name_is_refused(self):
        code, said = self.refused("--name", "x", "--initial-cluster", "a=http://127.0.0.1:2380")
        self.assertEqual(code, 2)
        self.assertIn("has no member named 'x'", said)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
