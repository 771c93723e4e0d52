#include "frame.h"
#include "plain_cluster.h"

namespace plain {
namespace {

// The ticks until there is a new leader. Messages take no time.
unsigned failover_time(unsigned seed) {
  TestCluster cluster;
  for (const ServerId id : cluster.ids) cluster.server(id).random.seed(7919UL * (3 * seed + id));
  cluster.call(1, "book 7A Ada");
  cluster.down = {3};
  cluster.call(1, "book 7B Bob");
  cluster.down = {1};
  unsigned ticks = 0;
  for (; cluster.leader() == 0 && ticks < 5000; ++ticks) cluster.run(1);
  return ticks;
}

TEST(TheIncident, ends_within_one_election_timeout) {
  unsigned slowest = 0;
  for (unsigned seed = 1; seed <= 30; ++seed) slowest = std::max(slowest, failover_time(seed));
  ASSERT_TRUE(slowest <= 300)
      << "The slowest of 30 failovers left the cluster without a leader for " << slowest
      << " ms. The longest election timeout is 300 ms.";
}

}  // namespace
}  // namespace plain
