#include "frame.h"
#include "raft_cluster.h"

namespace plain {
namespace {

// S1 leads S2 and S3, and S4 and S5 wait to be added. A follower can copy one entry in 5 ticks.
struct BusyCluster : RaftCluster {
  unsigned write_interval = 0;  // ticks between commands; 0 for none

  explicit BusyCluster(Index entries) : RaftCluster(3, {.max_entries_per_message = 4}) {
    for (auto& [id, raft] : servers) {
      raft.log.insert(raft.log.end(), entries, Entry{1, "x=1"});
      raft.current_term = 1;
    }
    start_election(1);
    for (const ServerId id : {4u, 5u}) servers.emplace(id, Server(id, {}, id));
    delay = 10;
  }

  // Runs until the change is no longer pending, but no longer than `ticks`.
  std::string wait(unsigned ticks) {
    for (unsigned i = 0; i < ticks && server(1).pending_change; ++i) {
      if (write_interval != 0 && now % write_interval == 0) {
        EXPECT_TRUE(server(1).propose("x=2")) << "S1 rejects a command during the change.";
      }
      run(1);
    }
    if (server(1).pending_change) return "still pending";
    return server(1).configuration().voters == std::set<ServerId>{1, 2, 3} ? "abandoned" : "made";
  }

  void expect(const std::string& expected, unsigned ticks, const std::string& story) {
    if (testing::Test::HasFailure()) return;
    const std::string state = wait(ticks);
    ASSERT_TRUE(state == expected) << story << " The change should be " << expected
                                   << ", but after " << now << " ms it is " << state << ".";
  }
};

TEST(ALongLog, gets_the_time_that_it_needs) {
  BusyCluster cluster(600);
  cluster.server(1).change_voters({1, 2, 3, 4});
  cluster.expect("made", 3500, "S4 needs about 3 seconds to copy the log.");
}

TEST(ANewVoter, is_close_behind_a_busy_leader) {
  BusyCluster cluster(200);
  cluster.write_interval = 10;
  cluster.server(1).change_voters({1, 2, 3, 4});
  cluster.expect(
      "made", 4000,
      "S4 copies entries twice as fast as clients write them, though a few are always in flight.");
  const Index missing = cluster.server(1).last_index() - cluster.server(4).last_index();
  ASSERT_TRUE(HasFailure() || missing <= 16)
      << "S4 became a voter with " << missing
      << " entries missing. Clients write only 15 in one timeout.";
}

TEST(ASlowServer, gets_ten_rounds) {
  BusyCluster cluster(60);
  cluster.write_interval = 5;
  cluster.server(1).change_voters({1, 2, 3, 4});
  const std::string story = "S4 is only as fast as the clients, so each round takes about 340 ms.";
  cluster.expect("still pending", 2800, story);
  cluster.expect("abandoned", 1200, story);
  cluster.write_interval = 0;
  cluster.server(1).change_voters({1, 2, 3, 4});
  cluster.expect("made", 1000, "The operator tries again when the clients have stopped.");
}

TEST(AServerThatDies, does_not_block_later_changes) {
  BusyCluster cluster(600);
  cluster.write_interval = 10;
  cluster.server(1).change_voters({1, 2, 3, 4});
  cluster.wait(500);
  cluster.down = {4};
  const std::string story = "S4 crashed after 500 ms, and clients keep writing.";
  cluster.expect("still pending", 1400, story);
  cluster.expect("abandoned", 300, story);
}

TEST(AHealthyServer, does_not_hide_a_dead_one) {
  BusyCluster cluster(20);
  cluster.write_interval = 10;
  cluster.down = {5};
  cluster.server(1).change_voters({1, 2, 3, 4, 5});
  cluster.expect("abandoned", 2500,
                 "S4 has caught up and acknowledges each new command, but S5 has never replied.");
}

TEST(AChange, still_needs_a_reachable_majority) {
  BusyCluster cluster(20);
  cluster.write_interval = 10;
  cluster.down = {3};
  cluster.run(200);
  cluster.server(1).change_voters({1, 3});
  cluster.expect("abandoned", 4000, "The new voters are S1 and S3, and S3 is down.");
  cluster.server(1).change_voters({1, 2});
  cluster.expect("made", 100, "The operator removes the dead S3.");
}

}  // namespace
}  // namespace plain
