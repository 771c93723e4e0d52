#include "frame.h"
#include "plain_cluster.h"

namespace plain {
namespace {

TEST(TheIncident, ends_with_the_follower_caught_up) {
  TestCluster cluster;
  cluster.down = {3};
  for (int i = 0; i < 100; ++i) cluster.call(1, "add sold 1");
  cluster.restart(1);
  cluster.elect(2);
  cluster.restart(3);
  cluster.replica(3).snapshot_interval = 50;
  cluster.run(1000);
  const std::string sold = cluster.replica(3).store.get("sold");
  ASSERT_TRUE(sold == "100") << "A second after its restart, S3 has applied " << sold
                             << " of the 100 sales.";
}

TEST(ASnapshot, describes_the_entries_that_it_replaces) {
  Server raft(3, {1, 2, 3}, 1);
  raft.receive({1, 3, 5, AppendEntries{0, 0, {{1}, {2}, {3}, {4}}, 3}});
  raft.next_to_apply();
  raft.next_to_apply();
  raft.compact("");
  ASSERT_TRUE(raft.log.start == 2) << "S3 has applied two entries, so it should discard them.";
  ASSERT_TRUE(raft.log[2].term == 2)
      << "Entry 2 had term 2. After a snapshot up to that entry, the log reports term "
      << raft.log[2].term << ".";
}

}  // namespace
}  // namespace plain
