#include "frame.h"
#include "raft_cluster.h"

namespace plain {
namespace {

// S4's link fails during the change, and works again after S1 has crashed.
void add_s4_and_crash_s1(RaftCluster& cluster) {
  cluster.servers.erase(4);
  cluster.servers.emplace(4, Server(4, {}, 4));
  Server& leader = cluster.server(1);
  cluster.is_lost = [&leader](const Message& message) {
    return message.from == 1 && message.to == 4 && leader.configuration().includes(4);
  };
  leader.change_voters({1, 2, 3, 4});
  cluster.run(60);
  ASSERT_TRUE(leader.configuration().includes(4) && leader.configuration_committed())
      << "S1 should commit the change that adds S4.";
  cluster.down = {1};
  cluster.run(3000);
  ASSERT_TRUE(cluster.leader() != 0)
      << "Three of the four servers are running, but they have no leader after 3 seconds.";
}

TEST(TheIncident, ends_with_a_leader) {
  RaftCluster cluster;
  cluster.start_election(1);
  add_s4_and_crash_s1(cluster);
}

TEST(AClusterWithEarlierChanges, also_ends_with_a_leader) {
  RaftCluster cluster(4);
  cluster.start_election(1);
  cluster.server(1).change_voters({1, 2, 3});
  cluster.run(60);
  add_s4_and_crash_s1(cluster);
}

}  // namespace
}  // namespace plain
