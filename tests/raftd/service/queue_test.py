#!/usr/bin/python3
"""What only one client can have at a time, a lock or an office, on three members.

    queue_test.py RAFTD
"""

import contextlib
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import threading
import unittest

from cluster import PATIENCE, b64, begun_for, environment, wait_until

RAFTD = os.path.abspath(sys.argv[1])


class Waiting:
    """A call that is not answered at once, by a client that can hang up."""

    def __init__(self, member, path, **request):
        self.connection = member.connection()
        self.connection.request("POST", path, json.dumps(request))
        self.answer = None
        self.thread = threading.Thread(target=self.listen, daemon=True)
        self.thread.start()

    def listen(self):
        """Until the call is answered, or the client hangs up."""
        with contextlib.suppress(OSError, ValueError):
            self.answer = json.loads(self.connection.getresponse().read())
            self.connection.close()

    def hang_up(self):
        """Leaves without the answer."""
        self.connection.sock.shutdown(socket.SHUT_RDWR)
        self.thread.join()
        self.connection.close()

    def result(self):
        """The answer, which must come."""
        self.thread.join(PATIENCE)
        if self.answer is None:
            raise TimeoutError("no answer")
        return self.answer

    def waits(self):
        """Whether there is still none, after some time."""
        self.thread.join(0.3)
        return self.answer is None


class Queues(unittest.TestCase):
    """One cluster for all tests; each has keys of its own."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = begun_for(cls, RAFTD)

    def lease(self, seconds=60):
        """The id of a new one."""
        return self.cluster.members[0].call("/v3/lease/grant", TTL=seconds)["ID"]

    def names_in(self, queue):
        """How many clients have a place in the queue."""
        found = self.cluster.members[0].call("/v3/kv/range", key=b64(queue + "/"),
                                             range_end=b64(queue + "0"), count_only=True)
        return int(found.get("count", 0))


class Locks(Queues):
    """v3lockpb.Lock."""

    def test_a_lock_goes_from_one_to_the_next(self):
        a, b, c = self.cluster.members
        first = a.call("/v3/lock/lock", name=b64("door"), lease=self.lease())
        second = Waiting(b, "/v3/lock/lock", name=b64("door"), lease=self.lease())
        wait_until(lambda: self.names_in("door") == 2)
        self.assertTrue(second.waits())
        third = Waiting(c, "/v3/lock/lock", name=b64("door"), lease=self.lease())
        self.assertTrue(third.waits())
        c.call("/v3/lock/unlock", key=first["key"])
        key = second.result()["key"]
        self.assertTrue(third.waits())
        a.call("/v3/lock/unlock", key=key)
        third.result()

    def test_who_has_the_lock_may_ask_again(self):
        lease = self.lease()
        keys = [member.call("/v3/lock/lock", name=b64("mine"), lease=lease)["key"]
                for member in self.cluster.members]
        self.assertEqual(len(set(keys)), 1)

    def test_a_lock_ends_with_its_lease(self):
        a, b, _ = self.cluster.members
        lease = self.lease()
        a.call("/v3/lock/lock", name=b64("leased"), lease=lease)
        other = Waiting(b, "/v3/lock/lock", name=b64("leased"))
        self.assertTrue(other.waits())
        a.call("/v3/lease/revoke", ID=lease)
        self.assertIn("key", other.result())

    def test_who_hangs_up_leaves_the_queue(self):
        a, b, c = self.cluster.members
        first = a.call("/v3/lock/lock", name=b64("left"), lease=self.lease())
        leaves = Waiting(b, "/v3/lock/lock", name=b64("left"), lease=self.lease())
        wait_until(lambda: self.names_in("left") == 2)
        self.assertTrue(leaves.waits())
        stays = Waiting(c, "/v3/lock/lock", name=b64("left"), lease=self.lease())
        wait_until(lambda: self.names_in("left") == 3)
        self.assertTrue(stays.waits())
        leaves.hang_up()
        wait_until(lambda: self.names_in("left") == 2)
        a.call("/v3/lock/unlock", key=first["key"])
        stays.result()

    def test_who_waits_with_a_lease_that_ends_is_told(self):
        a, b, _ = self.cluster.members
        a.call("/v3/lock/lock", name=b64("late"), lease=self.lease())
        lease = self.lease()
        late = Waiting(b, "/v3/lock/lock", name=b64("late"), lease=lease)
        wait_until(lambda: self.names_in("late") == 2)
        self.assertTrue(late.waits())
        a.call("/v3/lease/revoke", ID=lease)
        self.assertIn("lease expired or was revoked", late.result()["message"])
        with self.assertRaisesRegex(RuntimeError, "requested lease not found"):
            a.call("/v3/lock/lock", name=b64("late"), lease=lease)


class Elections(Queues):
    """v3electionpb.Election."""

    def test_the_first_candidate_leads_until_it_resigns(self):
        a, b, c = self.cluster.members
        with self.assertRaisesRegex(RuntimeError, "election: no leader"):
            a.call("/v3/election/leader", name=b64("office"))
        leader = a.call("/v3/election/campaign", name=b64("office"), value=b64("ann"))["leader"]
        next_one = Waiting(b, "/v3/election/campaign", name=b64("office"), value=b64("bob"))
        self.assertTrue(next_one.waits())
        self.assertEqual(c.call("/v3/election/leader", name=b64("office"))["kv"]["value"],
                         b64("ann"))
        b.call("/v3/election/resign", leader=leader)
        next_one.result()
        self.assertEqual(c.call("/v3/election/leader", name=b64("office"))["kv"]["value"],
                         b64("bob"))
        with self.assertRaisesRegex(RuntimeError, "election: not leader"):
            a.call("/v3/election/proclaim", leader=leader, value=b64("ann again"))
        with self.assertRaisesRegex(RuntimeError, '"leader" field must be provided'):
            a.call("/v3/election/proclaim", value=b64("nobody"))

    def test_who_observes_is_told_of_each_leader_and_all_that_it_says(self):
        a, b, c = self.cluster.members
        connection = c.connection()
        self.addCleanup(connection.close)
        connection.request("POST", "/v3/election/observe", json.dumps({"name": b64("seen")}))
        leader = a.call("/v3/election/campaign", name=b64("seen"), value=b64("1"))["leader"]
        told = (json.loads(line)["result"]["kv"]["value"] for line in connection.getresponse())
        self.assertEqual(next(told), b64("1"))
        next_one = Waiting(b, "/v3/election/campaign", name=b64("seen"), value=b64("4"))
        self.assertTrue(next_one.waits())
        for value in "23":
            b.call("/v3/election/proclaim", leader=leader, value=b64(value))
        a.call("/v3/election/resign", leader=leader)
        self.assertEqual([next(told) for _ in range(3)], [b64(value) for value in "234"])


@unittest.skipUnless(shutil.which("etcdctl"), "etcdctl is not installed (package etcd-client)")
class WithEtcdctl(Queues):
    """It makes the keys by itself, and stands in the same queue."""

    def test_a_command_runs_with_a_lock(self):
        a, b, _ = self.cluster.members
        held = a.call("/v3/lock/lock", name=b64("shared"), lease=self.lease())
        with subprocess.Popen(self.cluster.command("lock", "shared", "echo", "locked", at=b),
                              stdout=subprocess.PIPE, encoding="utf-8", env=environment()) as lock:
            with self.assertRaises(subprocess.TimeoutExpired):
                lock.wait(0.5)
            a.call("/v3/lock/unlock", key=held["key"])
            self.assertEqual(lock.communicate(timeout=PATIENCE)[0].strip(), "locked")
        self.assertEqual(self.names_in("shared"), 0)

    def test_candidates_and_observers(self):
        a, b, _ = self.cluster.members
        with subprocess.Popen(self.cluster.command("elect", "chair", "cid", at=a),
                              stdout=subprocess.PIPE, encoding="utf-8", env=environment()) as elect:
            self.assertIn("chair/", elect.stdout.readline())
            self.assertEqual(b.call("/v3/election/leader", name=b64("chair"))["kv"]["value"],
                             b64("cid"))
            waits = Waiting(b, "/v3/election/campaign", name=b64("chair"), value=b64("dan"))
            self.assertTrue(waits.waits())
            elect.send_signal(signal.SIGINT)
            waits.result()
            elect.communicate(timeout=PATIENCE)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
