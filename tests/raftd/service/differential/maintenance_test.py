"""The Maintenance service."""

import hashlib
import re

from grpc_client import Error

from . import differences
from .comparison import Comparison
from .side import FOLLOWER, LEADER, LEARNER, member_id
from .streams import Streams

PUT = {"request_put": {"key": b"k"}}
RANGE = {"request_range": {"key": b"k"}}
DELETE = {"request_delete_range": {"key": b"k"}}


class Maintenance(Comparison):
    def without(self, difference, results):
        return [result if isinstance(result, Error) else
                {name: value for name, value in result.items() if name not in difference.fields}
                for result in results]

    def statuses(self, at):
        """Unlike most requests, Status is served by etcd's learner."""
        results = []
        for side in self.sides:
            side.wait_until_applied(at)
            status = side.result(at, "Status")
            self.assertRegex(status["version"], r"^3\.\d+\.\d+$")
            self.assertGreaterEqual(status["dbSize"], status["dbSizeInUse"])
            self.assertGreaterEqual(status["raftIndex"], status["raftAppliedIndex"])
            status["errors"] = sorted(  # etcd lists alarms in no fixed order
                re.sub(r"\d+", lambda found: side.name_of(int(found[0])), error).strip()
                for error in status.get("errors", []))
            results.append(status)
        return self.without(differences.STATUS_FIELDS, results)

    def test_status(self):
        for at in self.members:
            raftd, etcd = self.statuses(at)
            self.assert_same(raftd, etcd)
            self.assertEqual((etcd["leader"], "isLearner" in etcd), (LEADER, at == LEARNER))

    def test_hashes_are_equal_within_a_cluster_and_change_with_the_store(self):
        def hashes(revision):
            found = set()
            for at in self.members:
                results = self.results(at, "HashKV", revision=revision)
                self.assert_same(*self.without(differences.HASHES, results))
                found.add(results[0]["hash"])
            self.assertEqual(len(found), 1)
            return found

        for _ in range(3):
            revision = self.succeeds(LEADER, "Put", key=b"k")["header"]["revision"]
        self.succeeds(LEADER, "Compact", revision=revision - 1, physical=True)
        before = hashes(0)
        self.succeeds(LEADER, "Put", key=b"k")
        self.assertEqual(hashes(revision), before)
        self.assertNotEqual(hashes(0), before)
        for at in self.members:
            self.assert_same(*self.without(differences.HASHES, self.results(at, "Hash")))
            self.fails("future revision", at, "HashKV", revision=revision + 2)
            self.fails("has been compacted", at, "HashKV", revision=revision - 2)
            self.differs(differences.HASH_AT_COMPACTION, at, "HashKV", revision=revision - 1)

    def test_defragment(self):
        for at in self.members:
            self.succeeds(at, "Defragment")

    def test_a_snapshot_ends_with_its_sha256(self):
        self.succeeds(LEADER, "Put", key=b"large", value=bytes(200_000))
        for at in self.members:
            streams = Streams(self, at, "Snapshot")
            streams.send()
            streams.finish_sending()
            for receive in streams.receivers:
                chunks = list(iter(receive, None))
                data = b"".join(chunk["blob"] for chunk in chunks)
                self.assertEqual(hashlib.sha256(data[:-32]).digest(), data[-32:])
                self.assertNotIn("remaining_bytes", chunks[-1])
        self.succeeds(LEADER, "DeleteRange", key=b"large")

    def test_move_leader(self):
        for at in (FOLLOWER, LEARNER):
            self.fails("not leader", at, "MoveLeader", targetID=member_id(FOLLOWER))
        for target in (member_id(LEARNER), 404, 0):
            self.fails("bad leader transferee", LEADER, "MoveLeader", targetID=target)
        self.succeeds(LEADER, "MoveLeader", targetID=member_id(LEADER))
        for old, new in ((LEADER, FOLLOWER), (FOLLOWER, LEADER)):
            self.succeeds(old, "MoveLeader", targetID=member_id(new))
            for side in self.sides:
                self.assertEqual(side.cluster.leader().name, new)
            self.succeeds(old, "Put", key=b"k")

    def alarm(self, at, action, alarm, member=FOLLOWER):
        return self.succeeds(at, "Alarm", action=action, alarm=alarm, memberID=member_id(member))

    def test_raising_listing_and_clearing_alarms(self):
        self.addCleanup(self.clear_alarms)
        for at in self.members:
            self.assertNotIn("alarms", self.alarm(at, "DEACTIVATE", "NOSPACE"))
            for member in (FOLLOWER, FOLLOWER, LEADER):
                self.alarm(at, "ACTIVATE", "NOSPACE", member)
            for alarm, count in (("NONE", 2), ("NOSPACE", 2), ("CORRUPT", 0)):
                self.assertEqual(len(self.alarm(at, "GET", alarm).get("alarms", [])), count)
            self.assert_same(*self.statuses(at))
            self.alarm(at, "DEACTIVATE", "NOSPACE", LEADER)
            self.fails("space exceeded", at, "Put", key=b"k")
            self.alarm(at, "DEACTIVATE", "NOSPACE")
            self.succeeds(at, "Put", key=b"k")

    def test_invalid_alarms(self):
        # etcd does not get these requests, because it does not validate them.
        for fields in ({"action": 9}, {"alarm": 9}, {"action": "ACTIVATE", "alarm": 9}):
            self.assertEqual(self.raftd.result(FOLLOWER, "Alarm", **fields),
                             differences.UNKNOWN_ALARM.raftd)
        self.raftd.call(FOLLOWER, "Alarm", action="ACTIVATE", alarm="NONE")
        self.assertNotIn("alarms", self.succeeds(FOLLOWER, "Alarm"))

    def clear_alarms(self):
        for side in self.sides:
            for one in side.call(LEADER, "Alarm").alarms:
                side.call(LEADER, "Alarm", action="DEACTIVATE", alarm=one.alarm,
                          memberID=one.memberID)

    def test_requests_during_an_alarm(self):
        self.addCleanup(self.clear_alarms)
        for alarm in ("NOSPACE", "CORRUPT"):
            for at in self.members:
                self.succeeds(at, "LeaseGrant", ID=600, TTL=600)
                revision = self.succeeds(at, "Put", key=b"k")["header"]["revision"]
                self.alarm(at, "ACTIVATE", alarm)
                for method, fields in (
                        ("Range", {"key": b"k"}), ("Range", {"key": b"k", "serializable": True}),
                        ("Txn", {"success": [RANGE]})):
                    if alarm == "CORRUPT":
                        self.differs(differences.READS_WHILE_CORRUPT, at, method, **fields)
                    else:
                        self.succeeds(at, method, **fields)
                for method, fields in (
                        ("Put", {"key": b"k"}), ("Txn", {"failure": [PUT]}),
                        ("Txn", {"success": [DELETE]}), ("DeleteRange", {"key": b"k"}),
                        ("Compact", {"revision": revision}), ("LeaseLeases", {}),
                        ("LeaseGrant", {"ID": 601, "TTL": 600}), ("LeaseRevoke", {"ID": 600})):
                    self.same(at, method, **fields)
                self.alarm(at, "DEACTIVATE", alarm)
                self.same(at, "LeaseRevoke", ID=600)
