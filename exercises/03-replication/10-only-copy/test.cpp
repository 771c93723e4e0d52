#include "frame.h"
#include "raft_cluster.h"

namespace plain {
namespace {

bool has_bobs_booking(const Server& raft) {
  return raft.last_index() >= 2 && raft.log[2].command == "book 7B Bob";
}

TEST(TheIncident, ends_with_the_booking_on_a_majority) {
  RaftCluster cluster;
  cluster.start_election(1);
  cluster.server(1).propose("book 1A Eve");
  cluster.deliver();
  cluster.down = {2, 3};
  cluster.server(1).propose("book 7A Ada");
  cluster.deliver();
  cluster.down = {1};
  cluster.start_election(2);

  Server& leader = cluster.server(2);
  cluster.down = {3};
  leader.send_heartbeats();
  cluster.send_outbox(leader);
  leader.propose("book 7B Bob");
  leader.outbox.clear();  // these requests are lost
  cluster.deliver();
  ASSERT_TRUE(leader.commit_index < 2 || has_bobs_booking(cluster.server(1)))
      << "S2 has committed Bob's booking, but no other server has it.";
  cluster.run(200);
  ASSERT_TRUE(has_bobs_booking(cluster.server(1))) << "S1 never receives Bob's booking.";
  ASSERT_TRUE(leader.commit_index == 2) << "S2 never commits Bob's booking.";
}

TEST(AFollower, acknowledges_only_entries_that_the_leader_has) {
  Server raft(1, {1, 2, 3}, 1);
  raft.receive({3, 1, 1, AppendEntries{0, 0, {{1, "x=1"}, {1, "x=2"}}, 0}});
  raft.receive({2, 1, 2, AppendEntries{0, 0, {{1, "x=1"}}, 0}});
  const auto& reply = std::get<AppendEntriesReply>(raft.outbox.back().body);
  ASSERT_TRUE(reply.match_index == 1)
      << "S1 has two entries, and a new leader sends it only the first. S1 acknowledges index "
      << reply.match_index << ".";
}

}  // namespace
}  // namespace plain
