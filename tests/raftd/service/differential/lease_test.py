"""The Lease service."""

import time

from grpc_client import prefix

from .comparison import Comparison
from .side import LEADER
from .streams import Streams

MINIMUM_TTL = 4  # 1.5 election timeouts, rounded up
MAXIMUM_TTL = 9_000_000_000


class Lease(Comparison):
    def test_the_life_of_a_lease(self):
        for lease, at in zip((100, -100, 2**63 - 1, -2**63), self.members):
            def anywhere():
                return self.random.choice(self.members)

            self.succeeds(at, "LeaseGrant", ID=lease, TTL=600)
            self.fails("lease already exists", anywhere(), "LeaseGrant", ID=lease, TTL=60)
            for key in (b"leased/b", b"leased/a", b"leased/detached"):
                self.succeeds(anywhere(), "Put", key=key, lease=lease)
            self.succeeds(anywhere(), "Put", key=b"leased/detached")
            self.succeeds(anywhere(), "Put", key=b"leased/a", value=b"v", ignore_lease=True)
            self.assertIn({"ID": lease}, self.succeeds(at, "LeaseLeases")["leases"])

            renewals = Streams(self, at, "LeaseKeepAlive")
            renewals.send(ID=lease)
            self.assertEqual(renewals.same()["TTL"], 600)

            self.succeeds(at, "LeaseRevoke", ID=lease)
            self.assertEqual(self.succeeds(at, "Range", **prefix(b"leased/"))["count"], 1)
            self.fails("lease not found", anywhere(), "LeaseRevoke", ID=lease)
            self.assertEqual(self.succeeds(at, "LeaseTimeToLive", ID=lease, keys=True)["TTL"], -1)
            renewals.send(ID=lease)
            self.assertNotIn("TTL", renewals.same())

    def test_time_to_live(self):
        started = time.monotonic()
        self.succeeds(LEADER, "LeaseGrant", ID=200, TTL=600)
        for key in (b"alive/b", b"alive/a"):
            self.succeeds(LEADER, "Put", key=key, lease=200)
        time.sleep(0.3)
        for at in self.members:
            for keys in (False, True):
                raftd, etcd = self.results(at, "LeaseTimeToLive", ID=200, keys=keys)
                earliest = 600 - int(time.monotonic() - started) - 2
                for result in (raftd, etcd):
                    self.assertIn(result.pop("TTL"), range(earliest, 600))
                self.assert_same(raftd, etcd)
        self.succeeds(LEADER, "LeaseRevoke", ID=200)

    def test_the_limits_of_the_ttl(self):
        for at in self.members:
            for ttl in (-1, 0, 1, MINIMUM_TTL, MINIMUM_TTL + 1, MAXIMUM_TTL):
                granted = self.succeeds(at, "LeaseGrant", ID=300, TTL=ttl)
                self.assertEqual(granted["TTL"], max(ttl, MINIMUM_TTL))
                self.succeeds(at, "LeaseRevoke", ID=300)
            self.fails("too large lease TTL", at, "LeaseGrant", ID=300, TTL=MAXIMUM_TTL + 1)

    def test_generated_ids_are_positive_and_unique(self):
        for side in self.sides:
            members = [dict(self.targets(at))[side] for at in self.members * 2]
            leases = [side.call(at, "LeaseGrant", TTL=600).ID for at in members]
            self.assertGreater(min(leases), 0)
            self.assertEqual(len(set(leases)), len(leases))
            for lease in leases:
                side.call(LEADER, "LeaseRevoke", ID=lease)

    def test_lease_zero_does_not_exist(self):
        for at in self.members:
            self.fails("lease not found", at, "LeaseRevoke")
            self.succeeds(at, "LeaseTimeToLive")

    def test_renewals_are_answered_in_order_before_the_stream_ends(self):
        leases = [400, 404, 401, 400, 0, 401]
        for lease in (400, 401):
            self.succeeds(LEADER, "LeaseGrant", ID=lease, TTL=lease)
        for at in self.members:
            renewals = Streams(self, at, "LeaseKeepAlive")
            for lease in leases:
                renewals.send(ID=lease)
            renewals.finish_sending()
            self.assertEqual([renewals.same().get("ID", 0) for _ in leases], leases)
            self.assertIsNone(renewals.same())
        for lease in (400, 401):
            self.succeeds(LEADER, "LeaseRevoke", ID=lease)

    def test_expiry_deletes_the_keys_in_one_revision(self):
        at = self.members[-1]
        watch = Streams(self, at, "Watch")
        watch.send(create_request={**prefix(b"expiring/"), "filters": ["NOPUT"], "prev_kv": True})
        watch.same()
        self.succeeds(at, "LeaseGrant", ID=500, TTL=MINIMUM_TTL)
        self.succeeds(at, "Txn", success=[{"request_put": {"key": key, "lease": 500}}
                                          for key in (b"expiring/b", b"expiring/a")])
        self.assertEqual(len(watch.same()["events"]), 2)
        self.assertEqual(self.succeeds(at, "LeaseTimeToLive", ID=500)["TTL"], -1)
