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

  // Starts to add S4, and returns when it has finished this many slow rounds. Until then, the
  // network withholds the leader's newest entry from S4, so each command ends exactly one round.
  void run_slow_rounds(unsigned rounds) {
    Server& s1 = server(1);
    s1.settings.max_entries_per_message = 1;
    is_lost = [&s1](const Message& message) {
      const auto* request = std::get_if<AppendEntries>(&message.body);
      return message.to == 4 && request &&
             request->prev_log_index + request->entries.size() == s1.last_index() &&
             !request->entries.empty();
    };
    s1.change_voters({1, 2, 3, 4});
    for (unsigned round = 0; round < rounds; ++round) {
      wait(300);
      const Index target = s1.last_index();
      s1.propose("x=2");
      for (int i = 0; i < 300 && server(4).last_index() < target; ++i) wait(1);
    }
    is_lost = [](const Message&) { return false; };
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

TEST(TheTenthRound, is_the_last) {
  BusyCluster nine(1);
  nine.run_slow_rounds(9);
  nine.expect("made", 300, "S4 had nine slow rounds, and can finish the tenth quickly.");
  BusyCluster ten(1);
  ten.run_slow_rounds(10);
  ten.expect("abandoned", 300, "S4 had ten slow rounds, so it gets no eleventh.");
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
