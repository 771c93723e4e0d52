"""The Watch service."""

from collections import defaultdict

from grpc_client import ALL_KEYS, prefix

from . import differences
from .comparison import Comparison
from .random_requests import KEYS, RandomRequests
from .side import LEADER
from .streams import Streams

NO_WATCH = -1


class Watch(Comparison):
    def create(self, streams, **fields):
        streams.send(create_request=fields)
        return streams.same()

    def random_watch(self, first_revision):
        """A watch that covers at least one of KEYS and does not filter out everything."""
        key = self.random.choice(KEYS)
        return {"key": key, "range_end": self.random.choice([b"", b"\0", key + b"\xff"]),
                "prev_kv": self.random.random() < 0.5, "fragment": self.random.random() < 0.5,
                "filters": self.random.choice([[], [], ["NOPUT"], ["NODELETE"]]),
                "start_revision": self.random.choice(
                    [0, self.random.randint(first_revision, self.revision() + 3)])}

    def events_by_watch(self, receive, last_revisions):
        """Reads until each watch has reached its last revision. The batching may differ."""
        events, open_watches = defaultdict(list), set(last_revisions)
        while open_watches:
            response = receive()
            watch = response.get("watch_id", 0)
            revisions = [event["kv"]["mod_revision"] for event in response["events"]]
            self.assertEqual(response["header"] | {"revision": 0},
                             self.header | {"revision": 0})
            self.assertGreaterEqual(response["header"]["revision"], revisions[-1])
            if events[watch]:
                self.assertGreater(revisions[0], events[watch][-1]["kv"]["mod_revision"],
                                   "a revision was split or repeated")
            events[watch] += response["events"]
            if revisions[-1] == last_revisions[watch]:
                open_watches.remove(watch)
        return dict(events)

    def test_random_watches_receive_the_same_events(self):
        self.header = self.complete_header()
        requests = RandomRequests(self.random, self.revision(), self.settings.one_member)
        streams = {at: Streams(self, at, "Watch") for at in self.members}
        watches = {at: {} for at in self.members}
        for watch_id in range(1, 41):
            at, watch = self.random.choice(self.members), self.random_watch(requests.revision + 1)
            watches[at][watch_id] = watch
            streams[at].send(create_request=watch | {"watch_id": watch_id})
            streams[at].wait_for(lambda response: response.get("created"))
            for _ in range(5):
                method, fields = requests.write()
                self.results(self.random.choice(self.members), method, **fields)

        # Every watch ends with an event from the last put or from the delete.
        for _ in range(3):
            self.succeeds(LEADER, "Txn", success=[{"request_put": {"key": key}}
                                                  for key in sorted(set(KEYS))])
        last = self.succeeds(LEADER, "DeleteRange", **ALL_KEYS)["header"]["revision"]
        for at, created in watches.items():
            last_revisions = {watch_id: last - (watch["filters"] == ["NODELETE"])
                              for watch_id, watch in created.items()}
            raftd, etcd = (self.events_by_watch(receive, last_revisions)
                           for receive in streams[at].receivers)
            for watch_id, watch in created.items():
                self.assert_same(raftd[watch_id], etcd[watch_id], f"at {at}: {watch}")

    def test_watch_ids_and_cancellation(self):
        for at in self.members:
            streams = Streams(self, at, "Watch")
            created = [self.create(streams, key=b"k%d" % number, watch_id=wanted)
                       for number, wanted in enumerate((0, 2, 0, 0, 1 << 40))]
            self.assertEqual([one.get("watch_id", 0) for one in created], [0, 2, 1, 3, 1 << 40])
            streams.send(cancel_request={"watch_id": 404})  # has no response
            streams.send()  # nor has an empty request
            streams.send(cancel_request={"watch_id": 2})
            self.assertTrue(streams.same()["canceled"])
            self.succeeds(at, "Put", key=b"k1")
            self.succeeds(at, "Put", key=b"k2")
            self.assertEqual(streams.same()["watch_id"], 1)
            self.assertEqual(self.create(streams, key=b"k", watch_id=2)["watch_id"], 2)

    def test_invalid_watches_are_canceled_and_the_stream_stays_open(self):
        for at in self.members:
            streams = Streams(self, at, "Watch")
            self.create(streams, key=b"k", watch_id=7)
            for fields in ({"watch_id": 7}, {"range_end": b"k"}, {"range_end": b"a"}):
                self.assertTrue(self.create(streams, key=b"k", **fields)["canceled"])
            self.succeeds(at, "Put", key=b"k")
            self.assertEqual(streams.same()["watch_id"], 7)

    def test_an_empty_key_means_the_smallest_key(self):
        streams = Streams(self, self.members[-1], "Watch")
        self.create(streams, key=b"")
        self.succeeds(LEADER, "Put", key=b"\0")
        self.assertIn("events", streams.same())

    def test_a_negative_start_revision(self):
        streams = Streams(self, self.members[-1], "Watch")
        streams.send(create_request={"key": b"k", "start_revision": -1})
        self.assert_differs(differences.NEGATIVE_START_REVISION,
                            *(response.get("cancel_reason") for response in streams.receive()))

    def test_watching_from_around_a_compaction(self):
        for at in self.members:
            for value in (b"1", b"2"):
                revision = self.succeeds(at, "Put", key=b"k", value=value)["header"]["revision"]
            self.succeeds(at, "Compact", revision=revision, physical=True)
            streams = Streams(self, at, "Watch")
            self.create(streams, key=b"k", start_revision=revision - 1)
            raftd, etcd = streams.receive()
            etcd["header"] = self.complete_header() | etcd["header"]
            self.assert_same(raftd, etcd)
            self.assertEqual(etcd["compact_revision"], revision)
            self.create(streams, key=b"k", start_revision=revision, prev_kv=True)
            self.assertEqual(len(streams.same()["events"]), 1)

    def test_a_progress_request_reports_the_current_revision(self):
        for at in self.members:
            streams = Streams(self, at, "Watch")
            self.create(streams, key=b"quiet")
            revision = self.succeeds(at, "Put", key=b"other")["header"]["revision"]
            streams.send(progress_request={})
            progress = streams.same()
            self.assertEqual((progress["watch_id"], progress["header"]["revision"]),
                             (NO_WATCH, revision))

    def test_a_progress_request_before_the_start_revision(self):
        streams = Streams(self, self.members[-1], "Watch")
        self.create(streams, key=b"k", start_revision=self.revision() + 100)
        streams.send(progress_request={})
        streams.send(create_request={"key": b"k"})
        self.assert_differs(differences.EARLY_PROGRESS,
                            *("no progress" if response.get("created") else "progress"
                              for response in streams.receive()))

    def test_events_follow_after_the_client_has_finished_sending(self):
        for at in self.members:
            streams = Streams(self, at, "Watch")
            self.create(streams, key=b"k")
            streams.finish_sending()
            self.succeeds(at, "Put", key=b"k")
            self.assertIn("events", streams.same())

    def test_a_large_revision_is_fragmented_only_on_request(self):
        at = self.members[-1]
        for number in range(4):
            self.succeeds(at, "Put", key=b"large/%d" % number, value=bytes(900_000))
        whole, fragmented = Streams(self, at, "Watch"), Streams(self, at, "Watch")
        self.create(whole, **prefix(b"large/"), prev_kv=True)
        self.create(fragmented, **prefix(b"large/"), prev_kv=True, fragment=True)
        self.succeeds(at, "DeleteRange", **prefix(b"large/"))
        raftd, etcd = whole.receive()
        self.assertTrue(raftd == etcd)
        for receive in fragmented.receivers:
            fragments = [receive()]
            while fragments[-1].get("fragment"):
                fragments.append(receive())
            self.assertGreater(len(fragments), 1)
            self.assertTrue(sum((one["events"] for one in fragments), []) == etcd["events"])
