#!/usr/bin/python3
"""Backups, clusters that begin with one, and what is left when a majority is lost.

    backup_test.py RAFTD
"""

import os
import shutil
import signal
import struct
import subprocess
import sys
import time
import unittest

from cluster import PATIENCE, b64, begun_for

RAFTD = os.path.abspath(sys.argv[1])


class ACluster(unittest.TestCase):
    """Of three, with a hundred keys."""

    def setUp(self):
        self.cluster = begun_for(self, RAFTD)
        for i in range(100):
            self.put(f"key/{i}", "x" * i)

    def put(self, key, value):
        """Writes a key at the first member."""
        self.cluster.members[0].call("/v3/kv/put", key=b64(key), value=b64(value))

    def values(self, member):
        """All keys and values that a member has, and the revision."""
        everything = member.call("/v3/kv/range", key="AA==", range_end="AA==")
        return ({one["key"]: one.get("value") for one in everything["kvs"]},
                everything["header"]["revision"])

    def raftd(self, *words):
        """What a command of raftd prints."""
        done = subprocess.run([RAFTD, *words], capture_output=True, encoding="utf-8",
                              cwd=self.cluster.folder, timeout=PATIENCE, check=False)
        if done.returncode != 0:
            raise RuntimeError(done.stderr)
        return done.stdout

    def save(self, name):
        """Takes a backup, and returns what is said of it."""
        return self.raftd("snapshot", "save", name, "--endpoint",
                          self.cluster.members[1].client_url)

    def restore(self, backup, member, bump="0"):
        """Makes a directory for a member, as it is to be started."""
        everybody = member.command[member.command.index("--initial-cluster") + 1]
        return self.raftd("snapshot", "restore", backup, "--name", member.name,
                          "--initial-cluster", everybody, "--bump-revision", bump)


class Backups(ACluster):
    """raftd snapshot."""

    def test_a_new_cluster_begins_with_a_backup(self):
        said = dict(line.split() for line in self.save("backup").splitlines())
        self.assertEqual((said["revision"], said["keys"]), ("101", "100"))
        before = self.values(self.cluster.members[2])
        self.put("key/0", "written after the backup")
        self.cluster.stop(signal.SIGKILL)
        for member in self.cluster.members:
            shutil.move(os.path.join(self.cluster.folder, f"{member.name}.raft"),
                        os.path.join(self.cluster.folder, f"{member.name}.old"))
            self.restore("backup", member)
        self.cluster.start()
        self.cluster.leader()
        for member in self.cluster.members:
            member.wait_until_it_says("serving HTTP")
            self.assertEqual(self.values(member), before)
        self.put("key/0", "goes on")

    @unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed")
    def test_etcdctl_saves_the_same(self):
        path = os.path.join(self.cluster.folder, "by-etcdctl")
        self.cluster.etcdctl("snapshot", "save", path, at=self.cluster.members[1])
        self.assertEqual(self.raftd("snapshot", "status", path), self.save("by-raftd"))
        self.assertEqual(os.path.getsize(path) % 512, 32, "etcd's programs look for that")

    def test_members_from_different_backups_do_not_meet(self):
        self.save("first")
        self.put("another", "key")
        self.save("second")
        self.assert_first_member_is_rejected(("first", "second", "second"), ("5", "5", "5"))

    def test_members_with_different_bumps_do_not_meet(self):
        self.save("backup")
        self.assert_first_member_is_rejected(3 * ("backup",), ("6", "5", "5"))

    def assert_first_member_is_rejected(self, backups, bumps):
        self.cluster.stop(signal.SIGKILL)
        for member, backup, bump in zip(self.cluster.members, backups, bumps):
            shutil.rmtree(os.path.join(self.cluster.folder, f"{member.name}.raft"))
            self.restore(backup, member, bump)
            os.remove(member.log_file())
            member.start()
        alone, *others = self.cluster.members
        for member in others:
            member.wait_until_it_says("elected leader")
        alone.wait_until_it_says("cluster ID mismatch")
        self.assertNotIn("elected leader", alone.log())

    def test_a_directory_in_use_is_left_alone(self):
        self.save("backup")
        self.cluster.stop()
        with self.assertRaisesRegex(RuntimeError, "a.raft already contains a member's data"):
            self.restore("backup", self.cluster.members[0])

    def test_a_backup_of_nobody_leaves_no_file(self):
        self.cluster.stop()
        with self.assertRaisesRegex(RuntimeError, "cannot get a backup"):
            self.save("backup")
        self.assertFalse([name for name in os.listdir(self.cluster.folder) if "backup" in name])


class TheMajorityIsLost(ACluster):
    """--force-new-cluster."""

    def test_one_goes_on_alone_with_what_it_has(self):
        a, b, c = self.cluster.members
        self.values(b)  # so that it has the last key, too
        a.stop(signal.SIGKILL)
        c.stop(signal.SIGKILL)
        b.stop()
        b.command += ["--force-new-cluster", "--bump-revision", "0"]
        b.start()
        b.wait_until_it_says("Writes that reached only a, c are lost")
        b.wait_until_it_says("serving HTTP")
        values, revision = self.values(b)
        self.assertEqual((len(values), revision), (100, "101"))
        b.call("/v3/kv/put", key=b64("new"))
        b.stop()
        self.assertRegex(self.raftd("wal", "verify", "b.raft"), "^sound: .*snapshot")  # the new log
        del b.command[-3:]
        b.start()
        b.wait_until_it_says("serving HTTP")
        # The others are a cluster of their own, if they were not lost after all.
        a.start()
        c.start()
        a.wait_until_it_says("elected leader")
        time.sleep(1)
        self.assertEqual(len(b.call("/v3/cluster/member/list")["members"]), 1)
        self.assertEqual(len(self.values(b)[0]), 101)
        self.assertEqual(len(self.values(a)[0]), 100)

    def test_the_survivor_records_the_incarnation_of_a_new_member(self):
        # With the lowest ID as the survivor, new members get lower IDs than the lost ones had.
        ids = {name: int(row[0], 16) for name, row in self.cluster.list().items()}
        survivor = min(self.cluster.members, key=lambda member: ids[member.name])
        for name in ids.keys() - {survivor.name}:
            survivor.wait_until_it_says(f"connected to {name}")
        self.cluster.stop()
        self.cluster.members = [survivor]
        survivor.command.append("--force-new-cluster")
        survivor.start()
        survivor.wait_until_it_says("serving HTTP")
        added = self.cluster.add("d")
        added.start()
        self.cluster.leader()
        self.values(added)

        path = os.path.join(self.cluster.folder, survivor.name + ".raft", "incarnations")
        with open(path, "rb") as file:
            recorded = {member for _, member, _ in struct.iter_unpack("<BQQ", file.read()[4:])}
        self.assertEqual(recorded, {int(row[0], 16) for row in self.cluster.list().values()})

    def test_where_nothing_is_left_nothing_is_begun(self):
        member = self.cluster.members[0]
        member.stop()
        shutil.rmtree(os.path.join(self.cluster.folder, "a.raft"))
        member.command.append("--force-new-cluster")
        member.start()
        self.assertEqual(member.ended(), 1)
        self.assertIn("contains no member data", member.log())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
