#include "frame.h"
#include "plain_cluster.h"

namespace plain {
namespace {

// S2 has just become the leader, and S1 has its whole log.
TestCluster led_by_s2() {
  TestCluster cluster;
  cluster.call(1, "transfer 2");
  return cluster;
}

// Runs the cluster, and returns for how many of the ticks it would have rejected a command.
unsigned outage_during(TestCluster& cluster, unsigned ticks) {
  unsigned outage = 0;
  for (unsigned i = 0; i < ticks; ++i) {
    cluster.run(1);
    const ServerId leader = cluster.leader();
    if (leader == 0 || cluster.server(leader).is_transferring()) ++outage;
  }
  return outage;
}

TEST(AHealthyPreferredServer, gets_the_leadership_back) {
  TestCluster cluster = led_by_s2();
  cluster.run(1100);
  ASSERT_TRUE(cluster.leader() == 1) << "After 1,100 healthy ticks, S1 should lead again.";
  ASSERT_EQ(cluster.call(1, "x=1"), "ok");
}

TEST(ADeadPreferredServer, causes_no_outage) {
  TestCluster cluster = led_by_s2();
  cluster.down = {1};
  const unsigned outage = outage_during(cluster, 1400);
  ASSERT_TRUE(outage == 0) << "S1 crashed with an up-to-date log. S2 and S3 are a majority, but "
                           << "they accepted no commands for " << outage << " of 1,400 ticks.";
  for (int heartbeat = 0; heartbeat < 25; ++heartbeat) {
    cluster.deliver({1, 2, 2, AppendEntriesReply{.success = false}});
    ASSERT_TRUE(outage_during(cluster, 50) == 0)
        << "S1 is back, but rejects every AppendEntries. S2 counted it as reachable.";
  }
}

TEST(ALooseCable, causes_no_election) {
  TestCluster cluster = led_by_s2();
  for (int i = 0; i < 2; ++i) {
    cluster.down.clear();
    const unsigned connected = outage_during(cluster, 700);
    cluster.down = {1};
    const unsigned disconnected = outage_during(cluster, 200);
    ASSERT_TRUE(connected + disconnected == 0 && cluster.server(2).current_term == 2)
        << "S1 was never connected for more than 700 ticks, but S2 started a transfer.";
  }
}

TEST(AFailedTransfer, is_not_repeated_at_once) {
  TestCluster cluster = led_by_s2();
  cluster.is_lost = is_a<TimeoutNow>;
  const unsigned outage = outage_during(cluster, 2200);
  ASSERT_TRUE(outage <= 310) << "TimeoutNow was lost. One attempt costs 300 ticks, but S2 accepted "
                             << "no commands for " << outage << " of 2,200.";
  cluster.is_lost = [](const Message&) { return false; };
  cluster.run(200);
  ASSERT_TRUE(cluster.leader() == 1) << "S2 should try again 1,000 ticks after it gave up.";
}

TEST(AReelectedLeader, starts_the_count_again) {
  TestCluster cluster = led_by_s2();
  cluster.run(700);
  cluster.call(2, "transfer 3");
  cluster.call(3, "transfer 2");
  cluster.run(900);
  ASSERT_TRUE(cluster.leader() == 2) << "S2 gave up its second term after at most 900 ticks.";
}

TEST(ThePreferredLeader, stays) {
  TestCluster cluster;
  ASSERT_TRUE(outage_during(cluster, 1100) == 0 && cluster.server(1).current_term == 1)
      << "S1 was already the leader, but it started a transfer.";
}

TEST(ARemovedServer, is_not_preferred) {
  TestCluster cluster = led_by_s2();
  cluster.call(2, "voters 2 3");
  ASSERT_TRUE(outage_during(cluster, 1100) == 0 && cluster.leader() == 2)
      << "S1 is no longer a voter, but S2 started a transfer.";
}

TEST(TheOtherServers, still_elect_a_leader) {
  TestCluster cluster;
  cluster.down = {1};
  cluster.run(1000);
  ASSERT_TRUE(cluster.leader() != 0) << "S1 crashed, and S2 and S3 elected no leader.";
}

}  // namespace
}  // namespace plain
