#!/usr/bin/python3
"""Every command of etcdctl 3.4 that talks to a server, with its options, against one member and
against three. What is expected here, etcd 3.4 says too. Users and roles have a test of their own.

    etcdctl_test.py RAFTD [TEST]
"""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import threading
import time
import unittest

from cluster import PATIENCE, begun_for, environment, free_ports, wait_until

RAFTD = os.path.abspath(sys.argv[1])


class Running:
    """A command that goes on until it is told to end; what it prints can be waited for."""

    def __init__(self, test, command, typed=None):
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT, encoding="utf-8",
                                        env=environment())
        self.lines = []
        self.reader = threading.Thread(target=lambda: self.lines.extend(
            iter(lambda: self.process.stdout.readline().rstrip("\n") or self.blank(), None)))
        self.reader.start()
        if typed:
            self.process.stdin.write(typed)
            self.process.stdin.flush()
        test.addCleanup(self.stop, signal.SIGKILL)

    def blank(self):
        """An empty line is one; the end is none."""
        return "" if self.process.poll() is None else None

    def wait_for(self, *lines):
        """Returns when it has printed just these lines."""
        end = time.monotonic() + PATIENCE
        while len(self.lines) < len(lines) and time.monotonic() < end:
            time.sleep(0.01)
        if self.lines != list(lines):
            raise AssertionError(f"printed {self.lines} and not {list(lines)}")

    def stop(self, how=signal.SIGINT):
        """Ends it, and returns its exit code."""
        if self.process.poll() is None:
            self.process.send_signal(how)
        code = self.process.wait(PATIENCE)
        self.reader.join()
        self.process.stdin.close()
        self.process.stdout.close()
        return code


class Commands:
    """The tests, for a cluster of any size. Each has keys of its own."""

    size = 1

    @classmethod
    def setUpClass(cls):
        cls.cluster = begun_for(cls, RAFTD, size=cls.size)

    def etcdctl(self, *words, **more):
        """What it prints."""
        return self.cluster.etcdctl(*words, **more)

    def json(self, *words):
        """What it prints, as data."""
        return json.loads(self.etcdctl(*words, "-w", "json"))

    def revision(self):
        """That of the store."""
        return self.json("get", "nothing")["header"]["revision"]

    def running(self, *words, typed=None):
        """A command that goes on."""
        return Running(self, self.cluster.command(*words), typed)

    def watching(self, *words, **more):
        """A watch from the next revision on, wherever it begins to listen."""
        return self.running("watch", "--rev", str(self.revision() + 1), *words, **more)

    def test_put(self):
        lease = self.etcdctl("lease", "grant", "600").split()[1]
        self.assertEqual(self.etcdctl("put", "put/a", "1", "--lease", lease), "OK")
        self.assertEqual(self.etcdctl("put", "put/a", "2", "--prev-kv", "--ignore-lease"),
                         "OK\nput/a\n1")
        self.assertEqual(self.etcdctl("put", "put/a", "--ignore-value"), "OK")
        (key_value,) = self.json("get", "put/a")["kvs"]
        self.assertEqual((key_value["version"], "lease" in key_value), (3, False))
        self.assertEqual(self.etcdctl("put", "put/typed", typed="from the keyboard"), "OK")
        self.assertEqual(self.etcdctl("get", "put/typed", "--print-value-only"),
                         "from the keyboard")
        for words, complaint in ((("put/none", "--ignore-value"), "key not found"),
                                 (("put/none", "1", "--ignore-lease"), "key not found"),
                                 (("put/none", "1", "--lease", "123"), "requested lease not found"),
                                 (("", "1"), "key is not provided")):
            with self.assertRaisesRegex(RuntimeError, complaint):
                self.etcdctl("put", *words)

    def test_get(self):
        before = self.revision()
        for key, value in (("get/c", "1"), ("get/a", "3"), ("get/b", "2"), ("get/c", "4")):
            self.etcdctl("put", key, value)
        self.cluster.catch_up()  # for the serializable read
        prefix = ("get/", "--prefix", "--keys-only")
        for words, keys in (
                (prefix, "abc"),
                ((*prefix, "--order", "DESCEND"), "cba"),
                ((*prefix, "--sort-by", "CREATE"), "cab"),
                ((*prefix, "--sort-by", "MODIFY"), "abc"),
                ((*prefix, "--sort-by", "VALUE"), "bac"),
                ((*prefix, "--sort-by", "VERSION", "--order", "DESCEND", "--limit", "1"), "c"),
                ((*prefix, "--limit", "2"), "ab"),
                ((*prefix, "--rev", str(before + 2)), "ac"),
                ((*prefix, "--consistency", "s"), "abc"),
                (("get/a", "get/c", "--keys-only"), "ab"),
                (("get/b", "get/d", "--keys-only"), "bc"),
                (("get/c", "get/a", "--keys-only"), "")):
            found = self.etcdctl("get", *words).split()
            self.assertEqual("".join(key.removeprefix("get/") for key in found), keys, words)
        later = self.etcdctl("get", "get/b", "--from-key", "--limit", "1", "--print-value-only")
        self.assertEqual(later, "2")
        self.assertEqual(self.etcdctl("get", "get/c", "--rev", str(before + 1)), "get/c\n1")
        self.assertEqual(self.etcdctl("get", "get/a", "--hex").split(),
                         [r"\x67\x65\x74\x2f\x61", r"\x33"])
        with self.assertRaisesRegex(RuntimeError, "required revision is a future revision"):
            self.etcdctl("get", "get/a", "--rev", "1000000")

    def test_del(self):
        for key in "abcdef":
            self.etcdctl("put", "\xff del/" + key, key)
        self.assertEqual(self.etcdctl("del", "\xff del/a", "\xff del/c"), "2")
        self.assertEqual(self.etcdctl("del", "\xff del/c", "--prev-kv"), "1\n\xff del/c\nc")
        self.assertEqual(self.etcdctl("del", "\xff del/c"), "0")
        self.assertEqual(self.etcdctl("del", "\xff del/f", "--from-key"), "1")
        self.assertEqual(self.etcdctl("del", "\xff del/", "--prefix"), "2")

    def test_txn(self):
        self.etcdctl("put", "txn/a", "1")
        conditions = ('value("txn/a") = "1"', 'version("txn/a") > "0"', 'create("txn/b") = "0"',
                      'mod("txn/a") < "1000000"')
        success = ("put txn/b new", "get txn/ --prefix --keys-only", "del txn/a")
        typed = "\n".join((*conditions, "", *success, "", "get txn/a", "", ""))
        self.assertEqual(self.etcdctl("txn", typed=typed).split("\n"),
                         ["SUCCESS", "", "OK", "", "txn/a", "", "txn/b", "", "", "1"])
        self.assertEqual(self.etcdctl("txn", typed=typed), "FAILURE")
        for words, complaint in (("put txn/c 1\nput txn/c 2", "duplicate key given in txn request"),
                                 ("put txn/c 1\ndel txn/ --prefix", "duplicate key given"),
                                 ("\n".join(f"put txn/{i} 1" for i in range(129)),
                                  "too many operations in txn request")):
            with self.assertRaisesRegex(RuntimeError, complaint):
                self.etcdctl("txn", typed=f"\n{words}\n\n\n")

    def test_compaction(self):
        for value in "123":
            self.etcdctl("put", "compaction", value)
        last = self.revision()
        self.assertEqual(self.etcdctl("compaction", str(last)), f"compacted revision {last}")
        self.assertEqual(self.etcdctl("get", "compaction"), "compaction\n3")
        with self.assertRaisesRegex(RuntimeError, "required revision has been compacted"):
            self.etcdctl("get", "compaction", "--rev", str(last - 1))
        for revision, complaint in ((last, "has been compacted"), (last + 1000000, "a future rev")):
            with self.assertRaisesRegex(RuntimeError, complaint):
                self.etcdctl("compaction", "--physical", str(revision))
        self.cluster.catch_up()
        told = self.running("watch", "compaction", "--rev", str(last - 1))
        told.reader.join(PATIENCE)
        self.assertIn("watch was canceled (etcdserver: mvcc: required revision has been compacted)",
                      "".join(told.lines))

    def test_watch(self):
        self.etcdctl("put", "watch/a", "0")
        one = self.watching("watch/a", "--prev-kv")
        all_of_them = self.watching("watch/", "--prefix")
        some = self.watching("watch/b", "watch/c")
        typed = self.running("watch", "-i", typed="watch watch/b\n")
        each = self.watching("watch/a", "--", "sh", "-c", "echo $ETCD_WATCH_EVENT_TYPE")
        deadline = time.monotonic() + PATIENCE
        while not typed.lines and time.monotonic() < deadline:  # it has no revision to begin at
            self.etcdctl("put", "watch/b", "1")
            time.sleep(0.05)
        self.etcdctl("put", "watch/a", "2")
        self.etcdctl("del", "watch/a")
        one.wait_for("PUT", "watch/a", "0", "watch/a", "2", "DELETE", "watch/a", "2", "watch/a", "")
        each.wait_for("PUT", "watch/a", "2", '"PUT"', "DELETE", "watch/a", "", '"DELETE"')
        wait_until(lambda: min(len(some.lines), len(typed.lines)) >= 3 and
                   all_of_them.lines[-1:] == [""])
        self.assertEqual(some.lines[:3], ["PUT", "watch/b", "1"])
        self.assertEqual(typed.lines[:3], ["PUT", "watch/b", "1"])
        self.assertEqual(all_of_them.lines[-6:], ["PUT", "watch/a", "2", "DELETE", "watch/a", ""])

    def test_lease(self):
        lease = re.fullmatch(r"lease ([0-9a-f]+) granted with TTL\(600s\)",
                             self.etcdctl("lease", "grant", "600"))[1]
        self.assertIn(lease, self.etcdctl("lease", "list").split("\n"))
        self.etcdctl("put", "lease/a", "1", "--lease", lease)
        self.assertRegex(self.etcdctl("lease", "timetolive", lease, "--keys"),
                         rf"lease {lease} granted with TTL\(600s\), remaining\((600|59\d)s\), "
                         r"attached keys\(\[lease/a\]\)")
        self.assertEqual(self.etcdctl("lease", "keep-alive", "--once", lease),
                         f"lease {lease} keepalived with TTL(600)")
        self.running("lease", "keep-alive", lease).wait_for(
            f"lease {lease} keepalived with TTL(600)")
        self.assertEqual(self.etcdctl("lease", "revoke", lease), f"lease {lease} revoked")
        self.assertEqual(self.etcdctl("get", "lease/a"), "")
        self.assertEqual(self.etcdctl("lease", "timetolive", lease),
                         f"lease {lease} already expired")
        with self.assertRaisesRegex(RuntimeError, "requested lease not found"):
            self.etcdctl("lease", "revoke", lease)
        with self.assertRaisesRegex(RuntimeError, "too large lease TTL"):
            self.etcdctl("lease", "grant", "9000000001")

    def test_lock(self):
        held = self.running("lock", "mutex")
        wait_until(lambda: held.lines)
        waits = self.running("lock", "mutex")
        time.sleep(0.3)
        self.assertRegex(held.lines[0], "^mutex/[0-9a-f]+$")
        self.assertEqual(waits.lines, [])
        held.stop()
        wait_until(lambda: waits.lines)
        self.assertNotEqual(held.lines, waits.lines)
        waits.stop()
        self.assertEqual(self.etcdctl("lock", "mutex", "echo", "mine"), "mine")

    def test_elect(self):
        leader = self.running("elect", "office", "first")
        wait_until(lambda: len(leader.lines) == 2)
        follows = self.running("elect", "office", "second")
        observes = self.running("elect", "-l", "office")
        wait_until(lambda: len(observes.lines) == 2)
        self.assertEqual(leader.lines[1], "first")
        self.assertEqual(observes.lines, leader.lines)
        leader.stop()
        wait_until(lambda: len(observes.lines) == 4 and len(follows.lines) == 2)
        self.assertEqual(observes.lines[2:], follows.lines)
        self.assertEqual(follows.lines[1], "second")

    def test_member(self):
        url = f"http://127.0.0.1:{free_ports(1)[0]}"
        said = self.etcdctl("member", "add", "guest", "--learner", "--peer-urls", url)
        number = re.match("Member +([0-9a-f]+) added to cluster +[0-9a-f]+$", said, re.M)[1]
        self.assertIn('ETCD_INITIAL_CLUSTER_STATE="existing"', said)
        self.assertEqual(self.cluster.list()[""], [number, "unstarted", "", url, "", "true"])
        with self.assertRaisesRegex(RuntimeError, "already exist"):
            self.etcdctl("member", "add", "again", "--learner", "--peer-urls", url)
        with self.assertRaisesRegex(RuntimeError, "which is in sync with leader"):
            self.etcdctl("member", "promote", number)
        self.assertRegex(self.etcdctl("member", "update", number, "--peer-urls", url),
                         f"Member +{number} updated in cluster")
        self.assertRegex(self.etcdctl("member", "remove", number),
                         f"Member +{number} removed from cluster")
        with self.assertRaisesRegex(RuntimeError, "member not found"):
            self.etcdctl("member", "remove", number)
        self.assertEqual(len(self.cluster.list()), self.size)

    def test_endpoint(self):
        everybody = sorted(member.client_url for member in self.cluster.members)
        first = self.cluster.members[0]
        for what in ("status", "health", "hashkv"):
            rows = self.json("endpoint", what, "--cluster")
            self.assertEqual(sorted(r.get("Endpoint", r.get("endpoint")) for r in rows), everybody)
            self.assertEqual(len(self.etcdctl("endpoint", what, at=first).splitlines()),
                             1 if what != "health" else 0)
        of_now = ("endpoint", "hashkv", "--rev", str(self.revision()))
        self.cluster.catch_up()
        rows = self.json(*of_now, "--cluster")
        self.assertEqual(len({row["HashKV"]["hash"] for row in rows}), 1)
        self.etcdctl("put", "endpoint", "1")
        self.assertEqual([row["HashKV"]["hash"] for row in self.json(*of_now, "--cluster")],
                         [row["HashKV"]["hash"] for row in rows])

    def test_alarm(self):
        self.assertEqual(self.etcdctl("alarm", "list"), "")
        self.assertEqual(self.etcdctl("alarm", "disarm"), "")

    def test_defrag(self):
        said = self.etcdctl("defrag", "--cluster")
        self.assertEqual(said.count("Finished defragmenting etcd member["), self.size)

    def test_snapshot_save(self):
        file = os.path.join(self.cluster.folder, "snapshot")
        self.etcdctl("snapshot", "save", file, at=self.cluster.members[0])
        self.assertGreater(os.path.getsize(file), 0)

    def test_make_mirror(self):
        other = begun_for(self, RAFTD, size=1)
        self.etcdctl("put", "mirror/old", "1")
        self.running("make-mirror", "--prefix", "mirror/", "--dest-prefix", "copy/",
                     other.members[0].client_url)

        def copies():
            return other.etcdctl("get", "copy/", "--prefix").split()
        wait_until(lambda: copies() == ["copy/old", "1"])
        self.etcdctl("put", "mirror/new", "2")
        self.etcdctl("del", "mirror/old")
        wait_until(lambda: copies() == ["copy/new", "2"])


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class OneMember(Commands, unittest.TestCase):
    """A cluster of one."""


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class ThreeMembers(Commands, unittest.TestCase):
    """The usual one."""

    size = 3

    def test_move_leader(self):
        leader = self.cluster.leader()
        successor = next(row for name, row in self.cluster.list().items() if name != leader.name)
        self.assertRegex(self.etcdctl("move-leader", successor[0]),
                         f"Leadership transferred from [0-9a-f]+ to {successor[0]}")
        self.assertEqual(self.cluster.leader().name, successor[2])
        with self.assertRaisesRegex(RuntimeError, "no leader endpoint given|not leader"):
            self.etcdctl("move-leader", successor[0], at=leader)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
