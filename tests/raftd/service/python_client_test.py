#!/usr/bin/python3
"""Three members, used as the examples of python3-etcd3 use etcd: by a client with objects for
locks, leases, watches and transactions.

    python_client_test.py RAFTD [TEST]
"""

import os
import sys
import threading
import unittest

from cluster import PATIENCE, begun_for

try:
    import etcd3
except ImportError:
    print("skipped: python3-etcd3 is not installed")
    sys.exit(77)

RAFTD = os.path.abspath(sys.argv[1])
threading.excepthook = lambda _: None  # the threads of a client complain when it goes


class PythonClient(unittest.TestCase):
    """One cluster for all tests; each has keys of its own."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = begun_for(cls, RAFTD)

    def client(self, member=0):
        """A client of this member."""
        port = int(self.cluster.members[member].client_url.rsplit(":", 1)[1])
        client = etcd3.client(port=port, timeout=PATIENCE)
        self.addCleanup(client.close)
        return client

    def setUp(self):
        self.etcd = self.client()

    def test_keys(self):
        self.etcd.put("bar", "doot")
        value, about = self.etcd.get("bar")
        self.assertEqual((value, about.key, about.version), (b"doot", b"bar", 1))
        self.assertTrue(self.etcd.put_if_not_exists("baz", "1"))
        self.assertFalse(self.etcd.put_if_not_exists("baz", "2"))
        self.assertTrue(self.etcd.replace("baz", "1", "3"))
        self.assertFalse(self.etcd.replace("baz", "1", "4"))
        found = self.etcd.get_range("ba", "bb", sort_order="descend", sort_target="key")
        self.assertEqual([value for value, _ in found], [b"3", b"doot"])
        self.assertEqual(self.etcd.put("bar", "new", prev_kv=True).prev_kv.value, b"doot")
        self.assertTrue(self.etcd.delete("bar"))
        self.assertFalse(self.etcd.delete("bar"))
        self.assertEqual(self.etcd.get("bar"), (None, None))
        self.assertEqual(self.etcd.delete_prefix("ba").deleted, 1)

    def test_a_transaction_has_conditions_and_two_branches(self):
        self.etcd.put("doot", "testing")
        txn, key = self.etcd.transactions, "doot"
        branches = {"success": [txn.put(key, "success"), txn.get(key)],
                    "failure": [txn.get(key), txn.delete(key)]}
        compare = [txn.value(key) == "testing", txn.version(key) > 0, txn.create(key) > 1,
                   txn.mod(key) < 1_000_000]
        done, answers = self.etcd.transaction(compare=compare, **branches)
        self.assertTrue(done)
        self.assertEqual(answers[1][0][0], b"success")
        done, answers = self.etcd.transaction(compare=compare, **branches)
        self.assertFalse(done)
        self.assertEqual(answers[0][0][0], b"success")
        self.assertIsNone(self.etcd.get(key)[0])
        inner = txn.txn(compare=[txn.version("inner") == 0], success=[txn.put("inner", "1")],
                        failure=[])
        self.assertTrue(self.etcd.transaction(compare=[], success=[inner], failure=[])[0])
        self.assertEqual(self.etcd.get("inner")[0], b"1")

    def test_a_lease_holds_keys(self):
        lease = self.etcd.lease(600)
        self.etcd.put("leased", "1", lease=lease)
        self.assertEqual((lease.granted_ttl, lease.keys), (600, [b"leased"]))
        self.assertGreater(lease.remaining_ttl, 590)
        (answer,) = lease.refresh()
        self.assertEqual(answer.TTL, 600)
        lease.revoke()
        self.assertIsNone(self.etcd.get("leased")[0])

    def test_a_lock_is_held_by_one(self):
        # To wait for a lock is nothing that this library can do with every version of tenacity.
        other = self.client(1).lock("toot", ttl=30)
        with self.etcd.lock("toot", ttl=30) as lock:
            self.assertTrue(lock.is_acquired())
            self.assertFalse(other.is_acquired())
            lock.refresh()
        self.assertFalse(lock.is_acquired())
        self.assertTrue(other.acquire())
        self.assertTrue(other.release())

    def test_watches_end_when_they_are_cancelled(self):
        events, cancel = self.etcd.watch_prefix("watched/")
        other = self.client(2)
        for value in "123":
            other.put(f"watched/{value}", value)
        other.delete("watched/1")
        told = [next(events) for _ in range(4)]
        self.assertEqual([event.value for event in told], [b"1", b"2", b"3", b""])
        self.assertIsInstance(told[3], etcd3.events.DeleteEvent)
        cancel()
        self.assertEqual(list(events), [])

    def test_a_watch_can_call_back_and_begin_in_the_past(self):
        revision = self.etcd.put("called", "1").header.revision
        self.etcd.put("called", "2")
        told, both = [], threading.Event()

        def called(response):
            told.extend(event.value for event in response.events)
            if len(told) == 2:
                both.set()
        number = self.etcd.add_watch_callback("called", called, start_revision=revision)
        self.assertTrue(both.wait(PATIENCE))
        self.assertEqual(told, [b"1", b"2"])
        self.etcd.cancel_watch(number)
        with self.assertRaises(etcd3.exceptions.WatchTimedOut):
            self.etcd.watch_once("called", timeout=0.2)

    def test_a_watch_of_what_is_forgotten_says_so(self):
        first = self.etcd.put("forgotten", "1").header.revision
        last = self.etcd.put("forgotten", "2").header.revision
        self.etcd.compact(last)
        self.etcd.get("forgotten")  # by now this member has compacted, too
        events, _ = self.etcd.watch("forgotten", start_revision=first)
        with self.assertRaises(etcd3.exceptions.RevisionCompactedError) as error:
            next(events)
        self.assertEqual(error.exception.compacted_revision, last)

    def test_the_cluster_tells_of_itself(self):
        self.assertEqual({member.name for member in self.etcd.members}, {"a", "b", "c"})
        self.assertEqual(self.etcd.status().leader.name, self.cluster.leader().name)
        self.assertEqual(list(self.etcd.list_alarms()), [])
        self.etcd.create_alarm()
        self.assertEqual(len(list(self.etcd.list_alarms())), 1)
        self.etcd.disarm_alarm()
        self.assertEqual(list(self.etcd.list_alarms()), [])
        self.etcd.defragment()
        self.assertGreater(self.etcd.hash(), 0)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
