#include "frame.h"
#include "plain_cluster.h"

namespace plain {
namespace {

// S1 is pipelining to S3, and then S3 stalls. The messages for S3 wait in `held`.
struct StalledCluster : TestCluster {
  std::vector<Message> held;

  StalledCluster() {
    is_lost = [this](const Message& message) {
      if (message.to == 3) held.push_back(message);
      return message.to == 3;
    };
  }

  // Each turn has 50 commands.
  void write(int turns) {
    for (int turn = 0; turn < turns; ++turn) {
      for (int i = 1; i < 50; ++i) server(1).propose("x=1");
      ASSERT_TRUE(call(1, "x=1") == "ok") << "S1 and S2 should commit without S3.";
    }
  }

  std::size_t held_entries() const {
    std::size_t count = 0;
    for (const Message& message : held) {
      const auto* request = std::get_if<AppendEntries>(&message.body);
      if (request != nullptr) count += request->entries.size();
    }
    return count;
  }

  void repair_link() {
    is_lost = [](const Message&) { return false; };
  }

  void deliver_held() {
    for (const Message& message : std::exchange(held, {})) deliver(message);
  }

  bool s3_has_caught_up() { return server(3).last_index() == server(1).last_index(); }
};

TEST(AStalledFollower, is_sent_256_entries) {
  StalledCluster cluster;
  cluster.write(7);
  ASSERT_TRUE(cluster.held_entries() == 256)
      << "After 350 commands, S1 has sent S3 " << cluster.held_entries()
      << " unacknowledged entries instead of 256.";
}

TEST(AFullWindow, stops_the_requests_for_new_commands) {
  StalledCluster cluster;
  cluster.write(6);
  cluster.held.clear();
  cluster.write(1);
  ASSERT_TRUE(cluster.held.empty()) << "S3's window is full, but new commands caused a message.";
}

TEST(AnAcknowledgment, opens_the_window) {
  StalledCluster cluster;
  cluster.write(12);
  cluster.repair_link();
  cluster.deliver_held();
  cluster.in_flight.erase(cluster.in_flight.begin(), cluster.in_flight.end() - 1);
  cluster.deliver_all();
  ASSERT_TRUE(cluster.s3_has_caught_up())
      << "S3's last reply acknowledged the whole window, but S1 didn't send it the rest.";
}

TEST(AFullWindow, does_not_stop_heartbeats) {
  StalledCluster cluster;
  cluster.write(6);
  cluster.deliver_held();
  cluster.in_flight.clear();
  cluster.run(100);
  ASSERT_FALSE(cluster.held.empty())
      << "S3's acknowledgments were lost, and S1 now sends it nothing. With nothing to reply to, "
      << "S3 can never open the window.";
  ASSERT_TRUE(cluster.held.size() == 2 && cluster.held_entries() == 0)
      << "In 100 ticks, S3 should get two heartbeats with no entries.";
  const auto* heartbeat = std::get_if<AppendEntries>(&cluster.held.back().body);
  ASSERT_TRUE(heartbeat != nullptr) << "A heartbeat should be an AppendEntries.";
  cluster.repair_link();
  cluster.run(50);
  ASSERT_TRUE(cluster.s3_has_caught_up())
      << "S3 got a heartbeat, but it didn't catch up. Its acknowledgments were lost, so only its "
      << "reply to a heartbeat can open the window. That reply acknowledges the heartbeat's "
      << "prev_log_index, which was " << heartbeat->prev_log_index << ". S3's log ends at index "
      << cluster.server(3).last_index() << ", and S1's match_index for it is "
      << cluster.server(1).match_index[3] << ".";
}

TEST(LostRequests, are_sent_again) {
  StalledCluster cluster;
  cluster.write(6);
  cluster.repair_link();
  cluster.run(100);
  ASSERT_TRUE(cluster.s3_has_caught_up())
      << "A whole window of requests was lost, and two heartbeats later S3 is still behind.";
}

TEST(AFullWindow, holds_back_the_snapshot) {
  StalledCluster cluster;
  cluster.write(6);
  cluster.replica(1).take_snapshot();
  cluster.held.clear();
  cluster.write(1);
  cluster.run(50);
  ASSERT_TRUE(cluster.held.size() == 1 && is_a<AppendEntries>(cluster.held[0]))
      << "S1 compacted its log while S3's window was full. S3 should still get only a heartbeat, "
      << "or every compaction would send it the whole state.";
  cluster.repair_link();
  cluster.run(100);
  ASSERT_TRUE(cluster.s3_has_caught_up()) << "S3 is back and needs the snapshot, but is behind.";
}

TEST(ANewLeader, is_not_held_back) {
  StalledCluster cluster;
  cluster.repair_link();
  cluster.write(6);
  cluster.call(1, "transfer 2");
  ASSERT_TRUE(cluster.call(2, "y=1") == "ok")
      << "S2 has just been elected with 300 entries, and has none in flight, but it can't commit.";
}

}  // namespace
}  // namespace plain
