#include "frame.h"
#include "raft_cluster.h"

namespace plain {
namespace {

// The first booking that a server applies gets the seat.
std::string first_booking(Server& raft) {
  while (const std::optional<Entry> entry = raft.next_to_apply()) {
    if (!entry->command.empty()) return entry->command;
  }
  return "nothing";
}

TEST(TheIncident, ends_with_one_owner_of_the_seat) {
  RaftCluster cluster;
  cluster.start_election(1);
  cluster.down = {3};
  cluster.server(1).propose("book 7A Ada");
  cluster.deliver();
  ASSERT_EQ(first_booking(cluster.server(1)), "book 7A Ada");

  cluster.down = {1};
  cluster.start_election(3);
  cluster.start_election(3);
  cluster.run(2000);
  ASSERT_TRUE(cluster.leader() != 0) << "S2 and S3 elect no leader.";
  Server& leader = cluster.server(cluster.leader());
  leader.propose("book 7A Bob");
  cluster.deliver();
  const std::string first = first_booking(leader);
  ASSERT_TRUE(first == "book 7A Ada") << "S1 gave 7A to Ada, but the first command that S"
                                      << leader.id << " applies is \"" << first << "\".";
}

TEST(ALongerButOlderLog, never_wins_an_election) {
  RaftCluster cluster;
  cluster.server(2).restore({2, {}, {{}, {1}, {2}, {2, "book 7A Ada"}}});
  cluster.server(3).restore({1, {}, {{}, {1}, {1, "x=1"}, {1, "x=2"}, {1, "x=3"}}});
  cluster.down = {1};
  for (int attempt = 1; attempt <= 4; ++attempt) {
    cluster.start_election(3);
    ASSERT_TRUE(cluster.leader() == 0)
        << "S2's entries have the terms 1 2 2, and S3's have 1 1 1 1. S2 elects S3 on attempt "
        << attempt << ".";
  }
}

}  // namespace
}  // namespace plain
