#include "frame.h"
#include "plain_cluster.h"

namespace plain {
namespace {

// S4 has been removed and switched off.
TestCluster without_s4() {
  TestCluster cluster(4);
  cluster.down = {4};
  cluster.call(1, "voters 1 2 3");
  return cluster;
}

TestCluster with_s4_revoked() {
  TestCluster cluster = without_s4();
  cluster.call(1, "revoke 4");
  cluster.run(100);
  return cluster;
}

// Sends a heartbeat for term 100, with the sender's own certificate.
bool accepts(TestCluster& cluster, ServerId id, ServerId sender) {
  cluster.deliver({sender, id, 100, AppendEntries{}});
  return cluster.server(id).current_term == 100;
}

TEST(ARevokedServer, is_ignored_by_every_server) {
  TestCluster cluster = without_s4();
  const std::string response = cluster.call(1, "revoke 4");
  ASSERT_TRUE(response.starts_with("ok"))
      << "\"revoke 4\" should get a response that starts with ok, not \"" << response << "\".";
  cluster.run(100);
  for (const ServerId id : {1u, 2u, 3u}) {
    ASSERT_FALSE(accepts(cluster, id, 4)) << "S" << id << " accepted a message from S4.";
  }
  for (const Body& body :
       std::vector<Body>{RequestVote{0, 0, /*transfer=*/true}, RequestVoteReply{},
                         AppendEntriesReply{}, TimeoutNow{}}) {
    const Message forged{4, 2, 100, body};
    cluster.deliver(forged);
    ASSERT_TRUE(cluster.server(2).current_term < 100)
        << "S2 accepted \"" << encode(forged) << "\" from S4.";
  }
}

TEST(OtherServers, are_still_accepted) {
  TestCluster cluster = with_s4_revoked();
  ASSERT_EQ(cluster.call(1, "x=1").substr(0, 2), "ok");
  ASSERT_TRUE(accepts(cluster, 2, 44)) << "S44 may be a new leader, but S2 ignored it.";
}

TEST(ARestartedServer, still_ignores_it) {
  TestCluster cluster = with_s4_revoked();
  cluster.restart(2);
  ASSERT_FALSE(accepts(cluster, 2, 4))
      << "S2 restarted with the revocation in its log, but hasn't applied it again. It accepted S4 "
      << "as its leader.";
}

TEST(ASnapshot, keeps_the_revocation) {
  TestCluster cluster = with_s4_revoked();
  cluster.replica(2).take_snapshot();
  cluster.restart(2);
  ASSERT_FALSE(accepts(cluster, 2, 4)) << "S2 restarted from a snapshot, and accepted S4.";

  const PersistentState saved = cluster.server(2).persistent_state();
  cluster.start(2);
  cluster.server(2).restore(saved);
  ASSERT_FALSE(accepts(cluster, 2, 4))
      << "S2 had a snapshot with the revocation, but accepted S4 before its first call of apply.";
}

TEST(AnUncommittedRevocation, counts_until_it_is_overwritten) {
  TestCluster cluster = without_s4();
  cluster.down = {2, 3, 4};
  ASSERT_TRUE(cluster.call(1, "revoke 4").empty()) << "S1 responded before the commit.";
  ASSERT_FALSE(accepts(cluster, 1, 4)) << "S1 has the revocation in its log, but accepted S4.";
  cluster.down = {1, 4};
  cluster.elect(2);
  cluster.down = {4};
  cluster.run(100);
  ASSERT_TRUE(accepts(cluster, 1, 4)) << "S2 overwrote the revocation, but S1 still ignores S4.";
}

TEST(OnlyRoot, can_revoke) {
  const std::string entry = with_s4_revoked().server(1).log.back().command;
  TestCluster cluster = without_s4();
  cluster.user = "mallory";
  ASSERT_TRUE(cluster.call(1, "revoke 4").starts_with("error: "))
      << "Mallory isn't root, so her \"revoke 4\" should return an error.";
  cluster.call(1, read_user_request(entry).line);
  cluster.restart(2);
  ASSERT_TRUE(accepts(cluster, 2, 4))
      << "Mallory sent the text of a revocation's entry as her own request, and S2 obeyed it.";
}

TEST(AVoter, cannot_be_revoked) {
  TestCluster cluster(4);
  for (const char* request : {"revoke 4", "revoke 1", "revoke", "revoke S5", "revoke 5 6"}) {
    ASSERT_TRUE(cluster.call(1, request).starts_with("error: "))
        << "The voters are S1 to S4, so \"" << request << "\" should return an error.";
  }
  cluster.is_lost = is_a<AppendEntriesReply>;
  cluster.call(1, "voters 1 2 3");
  ASSERT_TRUE(cluster.call(1, "revoke 4").starts_with("rejected: "))
      << "S4's removal isn't committed, so S1 should reject the revocation.";
  ASSERT_EQ(cluster.call(2, "revoke 5"), "rejected: the leader is S1");

  TestCluster growing = without_s4();
  growing.call(1, "voters 1 2 3 4");
  ASSERT_TRUE(growing.call(1, "revoke 4").starts_with("rejected: "))
      << "S4 is being added and has yet to catch up, so S1 should reject the revocation.";
}

}  // namespace
}  // namespace plain
