#!/usr/bin/python3
"""A backup has every acknowledged write, or the command fails and keeps the old file.

    current_backup_test.py RAFTD
"""

import os
import signal
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cluster import PATIENCE, environment, insist, wait_until
from grpc_client import METHODS, RequestFailed, grpc
from grpc_cluster import GrpcCluster

RAFTD = os.path.abspath(sys.argv[1])
NOT_CURRENT = "cannot confirm that its data is current.*another member.*--local"


class Backups(unittest.TestCase):
    def setUp(self):
        self.cluster = GrpcCluster(self.addCleanup, RAFTD).start()
        self.folder = Path(self.cluster.members[0].folder)

    def put(self, member):
        return insist(lambda: self.cluster.client(member).call("Put", key=b"key")).header.revision

    def run_command(self, *command):
        return subprocess.run(command, capture_output=True, encoding="utf-8", cwd=self.folder,
                              env=environment(), timeout=2 * PATIENCE, check=False)

    def save(self, url, *options, file="backup"):
        return self.run_command(RAFTD, "snapshot", "save", file, "--endpoint", url, *options)

    def assert_saved(self, done, revision):
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(done.stdout.split()[:2], ["revision", str(revision)])

    def assert_refused(self, done, message=NOT_CURRENT):
        self.assertNotEqual(done.returncode, 0, done.stdout)
        self.assertRegex(done.stderr, message)

    def assert_every_client_is_refused(self, member):
        """Each may wait for the request timeout, so they run at once."""
        backup = self.folder / "backup"
        backup.write_bytes(b"the last good backup")
        with ThreadPoolExecutor() as pool:
            raftd = pool.submit(self.save, member.client_url)
            etcdctl = pool.submit(self.run_command, "etcdctl", "--endpoints", member.client_url,
                                  "snapshot", "save", "backup2")
            connection = member.connection()
            self.addCleanup(connection.close)
            connection.request("POST", "/v3/maintenance/snapshot", "{}")
            response = connection.getresponse()
            self.assertEqual(response.status, 400)
            self.assertRegex(response.read().decode(), NOT_CURRENT)
        self.assert_refused(raftd.result())
        self.assert_refused(etcdctl.result())
        self.assertEqual(list(self.folder.glob("backup*")), [backup])
        self.assertEqual(backup.read_bytes(), b"the last good backup")

    def keep_only(self, survivor):
        for member in self.cluster.running():
            if member is not survivor:
                member.stop(signal.SIGKILL)

    def wait_until_leaderless(self, member):
        wait_until(lambda: self.cluster.status(member).leader == 0)

    def start_proxy(self, reads, snapshots):
        """Behaves like release 0.9, which sends its local state unasked if it has no leader."""
        def alarm(_, context):
            try:
                return self.cluster.client(reads).call("Alarm").SerializeToString()
            except RequestFailed as failure:
                context.abort(grpc.StatusCode[failure.error.code], failure.error.message)

        def snapshot(request, _):
            return self.cluster.client(snapshots).channel.unary_stream(METHODS["Snapshot"].path)(
                request, metadata=[("raftd-local-backup", "true")])

        server = grpc.server(ThreadPoolExecutor(), [grpc.method_handlers_generic_handler(
            "etcdserverpb.Maintenance", {
                "Alarm": grpc.unary_unary_rpc_method_handler(alarm),
                "Snapshot": grpc.unary_stream_rpc_method_handler(snapshot)})])
        port = server.add_insecure_port("127.0.0.1:0")
        server.start()
        self.addCleanup(server.stop, None)
        return f"http://127.0.0.1:{port}"

    def test_a_survivor_gives_only_a_local_backup(self):
        survivor = self.cluster.followers()[0]
        revision = self.put(survivor)
        self.keep_only(survivor)
        self.wait_until_leaderless(survivor)
        self.assert_every_client_is_refused(survivor)
        with self.cluster.client(survivor).stream("Snapshot", [("hasleader", "true")]) as stream:
            stream.send()
            stream.finish_sending()
            self.assertRaisesRegex(RequestFailed, "etcdserver: no leader", stream.receive)

        self.assert_refused(self.save(survivor.client_url, "--local"), "backup already exists")
        self.assertEqual((self.folder / "backup").read_bytes(), b"the last good backup")
        done = self.save(survivor.client_url, "--local", file="survivor")
        self.assert_saved(done, revision)
        self.assertIn("survivor is a local backup", done.stderr)

    def test_a_deposed_leader_gives_no_backup(self):
        old, others = self.cluster.leader(), self.cluster.followers()
        old.process.send_signal(signal.SIGSTOP)
        self.put(others[0])
        self.keep_only(old)
        old.process.send_signal(signal.SIGCONT)
        self.assert_every_client_is_refused(old)

    def test_a_learner_gives_a_backup_only_if_it_is_current(self):
        learner = self.cluster.processes.add("d", "--learner")
        learner.start()
        self.cluster.wait_until_ready()
        revision = self.put(self.cluster.members[0])
        done = self.save(learner.client_url)
        self.assert_saved(done, revision)
        self.assertEqual(done.stderr, "")
        self.keep_only(learner)
        self.assert_every_client_is_refused(learner)

    def test_a_restarted_member_without_a_leader_gives_no_backup_at_all(self):
        alone = self.cluster.members[0]
        self.put(alone)
        self.cluster.processes.stop(signal.SIGKILL)
        alone.start()
        alone.wait_until_it_says("serving HTTP")
        self.assert_every_client_is_refused(alone)
        self.assert_refused(self.save(alone.client_url, "--local", file="local"),
                            "has not caught up with a leader since it started")

    def test_save_does_not_rely_on_the_members_own_check(self):
        member = self.cluster.followers()[0]
        proxy = self.start_proxy(reads=member, snapshots=member)
        revision = self.put(self.cluster.leader())
        self.assert_saved(self.save(proxy), revision)
        self.keep_only(member)
        self.wait_until_leaderless(member)
        self.assert_refused(self.save(proxy))

    def test_save_notices_a_load_balancer_that_switches_to_a_stale_member(self):
        other = GrpcCluster(self.addCleanup, RAFTD, size=1).start()  # it stays at revision 1
        self.put(self.cluster.leader())
        proxy = self.start_proxy(reads=self.cluster.leader(), snapshots=other.members[0])
        self.assert_refused(self.save(proxy))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
