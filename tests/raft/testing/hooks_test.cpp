/// @file
/// The context, leadership, transfers, status, deadlines and causes, in the test cluster.

#include <algorithm>
#include <map>
#include <stdexcept>

#include "raft/testing/machines.h"

namespace cluster_tests::hooks {
namespace {

using enum Error::Cause;

class Hooks : public testing::Test {
 protected:
  Cluster cluster{{.machine = counter()}};
  SimulatedReplica leader = cluster.leader();
  SimulatedReplica follower = cluster.follower();
  SimulatedReplica third = cluster.replica(6 - leader.id() - follower.id());
};

TEST(TheTestCluster, repeats_a_seed_exactly) {
  const auto log_of = [](std::uint64_t seed) {
    Cluster cluster({.machine = counter(), .seed = seed});
    cluster.lose_messages(10);
    for (int i = 0; i < 5; ++i) cluster.leader().restart();
    return std::pair(cluster.now(), cluster.replica(1).log());
  };
  EXPECT_EQ(log_of(1), log_of(1));
  EXPECT_NE(log_of(1), log_of(2));
}

TEST_F(Hooks, a_wrong_use_throws) {
  EXPECT_THROW(Cluster({}), std::logic_error);
  EXPECT_THROW(Cluster({.machine = counter(), .replicas = 0}), std::logic_error);
  EXPECT_THROW(cluster.replica(4), std::logic_error);
  follower.crash();
  third.crash();
  EXPECT_THROW(follower.machine(), std::logic_error);
  EXPECT_THROW(cluster.leader(), std::runtime_error);
}

TEST_F(Hooks, a_call_does_not_survive_a_crash) {
  Result result = "pending";
  follower.propose("add", [&](const Result& own) { result = own; });
  follower.crash();
  EXPECT_THAT(result, is_unknown(stopped));
  follower.restart();
  EXPECT_EQ(follower.read(""), "0");
}

TEST_F(Hooks, apply_and_restore_learn_their_entry) {
  follower.crash();
  count(leader, 40);
  EXPECT_EQ(counter_of(leader).applied.index, leader.status().applied_index);
  EXPECT_EQ(counter_of(leader).applied.term, leader.status().term);
  follower.restart();
  EXPECT_EQ(follower.read(""), "40");
  EXPECT_EQ(counter_of(follower).restored.index, leader.status().snapshot_index);
  EXPECT_EQ(counter_of(follower).restored.term, leader.status().term);
}

TEST(Leadership, is_reported_between_the_terms) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    Cluster cluster({.machine = counter(), .seed = seed, .entries_per_snapshot = 0});
    for (int step = 0; step < 300; ++step) {
      for (ReplicaId id = 1; id <= 3; ++id) cluster.replica(id).propose("add", nullptr);
      if (step % 100 == 30) cluster.partition({cluster.leader().id()});
      if (step % 100 == 90) cluster.heal();
      cluster.run_for(10ms);
    }
    int reports = 0;
    std::map<std::string, int> leaders;  // by the text of a term's commands
    for (ReplicaId id = 1; id <= 3; ++id) {
      const std::vector<std::string>& calls = counter_of(cluster.replica(id)).calls;
      for (auto call = calls.begin();
           (call = std::find(call, calls.end(), "leads")) != calls.end();) {
        const auto end = std::find(++call, calls.end(), "follows");
        ++reports;
        if (call == end) continue;
        // Only commands of its own term follow, and none of them came before.
        EXPECT_EQ(std::count(call, end, *call), end - call) << seed;
        EXPECT_EQ(std::count(calls.begin(), call, *call), 0) << seed;
        EXPECT_EQ(++leaders[*call], 1) << seed;
      }
    }
    EXPECT_GE(reports, 3) << seed;
  }
}

TEST_F(Hooks, a_transfer_reaches_its_target_from_any_replica) {
  for (const SimulatedReplica& caller : {leader, follower, third}) {
    for (const SimulatedReplica& target : {follower, follower, third, leader}) {
      ASSERT_TRUE(caller.transfer_leadership(target.id()));
      EXPECT_EQ(target.status().leader, target.id());
      EXPECT_EQ(caller.status().leader, target.id());
    }
  }
}

TEST_F(Hooks, a_transfer_without_a_target_changes_the_leader_once) {
  for (const SimulatedReplica& caller : {leader, follower, third}) {
    const auto before = cluster.leader().status();
    ASSERT_TRUE(caller.transfer_leadership());
    cluster.run_for(1s);
    EXPECT_NE(caller.status().leader, before.leader);
    EXPECT_EQ(caller.status().term, before.term + 1);
  }
}

TEST_F(Hooks, an_impossible_transfer_is_rejected_with_its_reason) {
  EXPECT_THAT(follower.transfer_leadership(9), is_rejected(invalid, "replica 9 is not a member"));
  third.crash();
  EXPECT_THAT(follower.transfer_leadership(third.id()), is_rejected(not_ready, "does not respond"));
  Cluster alone({.machine = counter(), .replicas = 1});
  EXPECT_THAT(alone.leader().transfer_leadership(), is_rejected(invalid, "the only member"));
}

TEST_F(Hooks, a_failed_transfer_pauses_the_commands_only_once) {
  cluster.partition({third.id()});
  const auto start = cluster.now();
  EXPECT_THAT(leader.transfer_leadership(third.id()), is_unknown(not_ready, "took over"));
  EXPECT_EQ(leader.propose("add"), "1");
  EXPECT_LT(cluster.now() - start, 300ms);
}

TEST_F(Hooks, the_status_shows_the_progress_of_all) {
  count(leader, 3);
  cluster.run_for(100ms);
  cluster.partition({third.id()});
  const std::uint64_t before = leader.status().commit_index;
  count(leader, 30);
  const auto status = leader.status();
  EXPECT_EQ(status.commit_index, before + 30);
  EXPECT_EQ(status.entries_behind, 0U);
  EXPECT_GT(status.snapshot_index, before);
  ASSERT_EQ(status.followers.size(), 2U);
  for (const auto& [id, match_index, last_contact] : status.followers) {
    EXPECT_EQ(match_index, id == third.id() ? before : before + 30);
    EXPECT_EQ(last_contact.value() > 500ms, id == third.id());
  }
  EXPECT_TRUE(follower.status().followers.empty());
  EXPECT_EQ(third.status().entries_behind, std::nullopt);

  cluster.heal();
  ASSERT_TRUE(cluster.run_until([&] { return third.status().entries_behind.has_value(); }));
  EXPECT_GT(third.status().entries_behind, 10U);
  EXPECT_TRUE(cluster.run_until([&] { return third.status().entries_behind == 0U; }));
  EXPECT_EQ(third.status().applied_index, status.commit_index);
}

TEST_F(Hooks, a_command_that_misses_its_deadline_never_takes_effect) {
  EXPECT_THAT(leader.propose({.timeout = 0ms}, "add"), is_rejected(timed_out));
  EXPECT_THAT(follower.propose({.timeout = -5ms}, "add"), is_rejected(timed_out));
  leader.crash();
  const auto start = cluster.now();
  EXPECT_THAT(follower.propose({.timeout = 50ms}, "add"), is_rejected(no_leader));
  EXPECT_GE(cluster.now() - start, 50ms);
  EXPECT_LE(cluster.now() - start, 70ms);
  EXPECT_THAT(follower.read({.timeout = 20ms}, ""), testing::Not(Result("0")));
  EXPECT_EQ(follower.read(""), "0");
}

TEST_F(Hooks, the_leader_gives_a_very_short_deadline_a_chance) {
  ASSERT_TRUE(follower.read(""));
  EXPECT_THAT(follower.propose({.timeout = 9ms}, "add"), is_unknown(timed_out));
  cluster.run_for(100ms);
  EXPECT_EQ(follower.read(""), "1");
}

TEST_F(Hooks, a_deadline_may_be_longer_than_the_default) {
  leader.crash();
  third.crash();
  std::optional<Result> result;
  follower.propose({.timeout = std::chrono::milliseconds::max()}, "add",
                   [&](const Result& own) { result = own; });
  cluster.run_for(10s);
  third.restart();
  ASSERT_TRUE(cluster.run_until([&] { return result.has_value(); }));
  EXPECT_EQ(result, "1");
}

TEST_F(Hooks, each_error_has_its_cause) {
  const std::string huge(raft::net::max_command_bytes + 1, 'x');
  EXPECT_THAT(follower.propose(huge), is_rejected(invalid, "the limit is"));
  EXPECT_THAT(follower.read("throw"), is_rejected(invalid, "no such query"));
  EXPECT_THAT(follower.remove_member(7), is_rejected(invalid, "not a member"));
  EXPECT_TRUE(follower.remove_member(7).error().permanent);
  third.stop();
  EXPECT_THAT(third.propose("add"), is_rejected(stopped));
  EXPECT_THAT(follower.remove_member(follower.id()),
              is_rejected(not_ready, "no reachable majority"));
  cluster.partition({leader.id()});
  EXPECT_THAT(leader.propose({.timeout = 50ms}, "add"), is_unknown(timed_out));
}

}  // namespace
}  // namespace cluster_tests::hooks
