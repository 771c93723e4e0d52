"""The Cluster service, and what learners serve."""

import signal
import time

from cluster import free_ports, insist

from . import differences
from .comparison import Comparison, outcome
from .side import FOLLOWER, LEADER, LEARNER, OTHER_FOLLOWER, member_id, peer_urls


def learners(response):
    return [member["ID"] for member in response["members"] if "isLearner" in member]


def role(name, response):
    return "learner" if name in learners(response) else "voter"


class UnchangedMembership(Comparison):
    def test_member_list(self):
        for at in self.members:
            for linearizable in (False, True):
                listed = self.succeeds(at, "MemberList", linearizable=linearizable)
                self.assertEqual([member["name"] for member in listed["members"]], self.members)
                self.assertEqual(learners(listed), [LEARNER])

    def test_invalid_changes(self):
        address = f"127.0.0.1:{free_ports(1)[0]}"
        for at in self.members:
            for urls in ([], [""], [address], [f"ftp://{address}"], [f"http://{address}/path"]):
                self.fails("URLs are invalid", at, "MemberAdd", peerURLs=urls)
            self.fails("URLs already exists", at, "MemberAdd", peerURLs=peer_urls(FOLLOWER))
            self.fails("URLs already exists", at, "MemberUpdate", ID=member_id(LEARNER),
                       peerURLs=peer_urls(FOLLOWER))
            self.fails("member not found", at, "MemberRemove", ID=404)
            self.fails("member not found", at, "MemberUpdate", ID=404, peerURLs=peer_urls("e"))
            self.fails("member not found", at, "MemberUpdate", ID=404, peerURLs=peer_urls(LEADER))
            self.fails("member not found", at, "MemberPromote", ID=404)
            self.fails("only promote a learner", at, "MemberPromote", ID=member_id(LEADER))
            self.assertEqual(
                self.raftd.result(at, "MemberUpdate", ID=member_id(LEARNER), peerURLs=[address]),
                differences.UPDATE_WITH_BAD_URL.raftd)

    def test_requests_at_a_learner(self):
        self.succeeds(LEADER, "Put", key=b"k")
        for side in self.sides:
            side.wait_until_applied(LEARNER)
        self.assert_same(*(side.result(LEARNER, "Range", key=b"k", serializable=True)
                           for side in self.sides))
        for method, fields in (("Range", {"key": b"k"}), ("DeleteRange", {"key": b"missing"}),
                               ("MemberList", {}), ("LeaseLeases", {})):
            raftd, etcd = (side.result(LEARNER, method, **fields) for side in self.sides)
            # The error's code depends on the version of etcd.
            self.assert_differs(differences.LEARNER_REQUESTS, outcome(raftd), etcd.message)


class ChangingMembership(Comparison):
    """One test, because etcd accepts few changes in the first five seconds of a connection.

    Each new member has its own URL. etcd derives the ID from the URL and the time in seconds, and
    rejects an ID that it has removed.
    """

    def test_changes(self):
        self.addCleanup(self.stop_clusters)
        self.add_a_second_learner("e")
        self.remove_a_running_member(LEARNER)
        self.change_a_learner_that_has_not_started("f")
        self.add_a_voter_that_does_not_start("g")
        self.add_and_promote_a_learner("h")
        self.remove_a_running_member("h")
        self.change_while_a_voter_is_down("i")

    def add_a_second_learner(self, new):
        self.differs(differences.SEVERAL_LEARNERS, LEARNER, "MemberAdd", peerURLs=peer_urls(new),
                     isLearner=True)
        self.raftd.call(LEARNER, "MemberRemove", ID=member_id(new))

    def remove_a_running_member(self, name):
        self.succeeds(FOLLOWER, "MemberRemove", ID=member_id(name))
        for side in self.sides:
            side.members[name].ended()
            side.cluster.members.remove(side.members[name])
        self.fails("member not found", LEADER, "MemberRemove", ID=member_id(name))

    def change_a_learner_that_has_not_started(self, new):
        added = self.succeeds(FOLLOWER, "MemberAdd", peerURLs=peer_urls(new), isLearner=True)
        self.assertEqual(learners(added), [new])
        for at in (LEADER, FOLLOWER):
            self.fails("in sync with leader", at, "MemberPromote", ID=member_id(new))
        self.succeeds(OTHER_FOLLOWER, "MemberList")
        results = self.results(FOLLOWER, "MemberUpdate", ID=member_id(new),
                               peerURLs=peer_urls("elsewhere"))
        self.assert_differs(differences.UPDATE_OF_LEARNER, *(role(new, one) for one in results))
        for result in results:
            self.assertEqual(result["members"][-1]["peerURLs"], ["peer URL of elsewhere"])
        self.succeeds(LEADER, "MemberRemove", ID=member_id(new))

    def add_a_voter_that_does_not_start(self, new):
        results = self.results(FOLLOWER, "MemberAdd", peerURLs=peer_urls(new))
        self.assert_differs(differences.ADDED_AS_LEARNER, *(role(new, one) for one in results))
        self.succeeds(OTHER_FOLLOWER, "MemberRemove", ID=member_id(new))

    def add_and_promote_a_learner(self, new):
        self.succeeds(LEADER, "MemberAdd", peerURLs=peer_urls(new), isLearner=True)
        for side in self.sides:
            side.start_added_member(new)
        self.assertEqual(learners(self.succeeds(LEADER, "MemberList")), [new])

        def promote(side):
            return side.normalized(side.call(FOLLOWER, "MemberPromote", ID=member_id(new)),
                                   FOLLOWER)["members"]
        self.assert_same(*(insist(lambda: promote(side)) for side in self.sides))
        self.assertEqual(learners(self.succeeds(OTHER_FOLLOWER, "MemberList")), [])
        self.succeeds(FOLLOWER, "MemberUpdate", ID=member_id(new), peerURLs=peer_urls(new))

    def change_while_a_voter_is_down(self, new):
        for side in self.sides:
            side.members[OTHER_FOLLOWER].stop(signal.SIGKILL)
        time.sleep(1)  # for etcd to notice that the connections are closed
        self.fails("unhealthy cluster", FOLLOWER, "MemberAdd", peerURLs=peer_urls(new))
        self.fails("unhealthy cluster", LEADER, "MemberRemove", ID=member_id(FOLLOWER))
        self.differs(differences.LEARNER_WHILE_DOWN, LEADER, "MemberAdd", peerURLs=peer_urls(new),
                     isLearner=True)
        for side in self.sides:
            if new in side.ids:
                side.call(LEADER, "MemberRemove", ID=member_id(new))
        self.succeeds(FOLLOWER, "MemberRemove", ID=member_id(OTHER_FOLLOWER))
        self.succeeds(FOLLOWER, "Put", key=b"k")
