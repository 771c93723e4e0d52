/// @file
/// The comparison of results between replicas.

#include "raft/testing/machines.h"

namespace cluster_tests::comparison {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::Pair;

MachineFactory undeclared() { return counter({.doubles_from = 0}); }

int running(Cluster& cluster, ReplicaId size = 3) {
  int count = 0;
  for (ReplicaId id = 1; id <= size; ++id) count += cluster.replica(id).status().stopped ? 0 : 1;
  return count;
}

TEST(AnUndeclaredUpgrade, stops_the_replica_that_differs_within_a_few_heartbeats) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Cluster cluster({.machine = counter(), .seed = seed});
    count(cluster.leader(), 3);
    const SimulatedReplica odd = cluster.replica(seed % 3 + 1);
    odd.restart(undeclared());
    cluster.run_for(1s);
    ASSERT_TRUE(cluster.leader().propose("double"));
    const std::string entry = std::to_string(cluster.leader().status().applied_index);
    ASSERT_TRUE(cluster.run_until([&] { return odd.status().stopped.has_value(); }, 200ms)) << seed;
    const auto verdict =
        testing::AllOf(HasSubstr("entry " + entry), HasSubstr("machine_version()"));
    EXPECT_THAT(*odd.status().stopped, verdict);
    EXPECT_EQ(cluster.leader().propose("add"), "4");

    odd.restart(counter());
    EXPECT_THAT(odd.status().stopped.value_or(""), verdict);
    cluster.run_for(1s);
    EXPECT_EQ(running(cluster), 2);
    EXPECT_THAT(cluster.leader().status().differs_from, ElementsAre());
  }
}

TEST(AnUndeclaredUpgrade, is_noticed_when_it_replays_a_command_that_was_refused) {
  Cluster cluster({.machine = counter(), .entries_per_snapshot = 0});
  count(cluster.leader(), 5);
  ASSERT_EQ(cluster.leader().propose("double"), "unknown command");
  count(cluster.leader(), 50);
  cluster.run_for(1s);
  const SimulatedReplica odd = cluster.follower();
  odd.restart(undeclared());
  EXPECT_TRUE(cluster.run_until([&] { return odd.status().stopped.has_value(); }, 400ms));
}

TEST(AnUndeclaredUpgrade, is_noticed_if_the_peers_know_different_parts_of_the_log) {
  Cluster cluster({.machine = counter()});
  count(cluster.leader(), 1);
  cluster.replica(1).restart(undeclared());
  cluster.replica(3).crash();
  ASSERT_TRUE(cluster.leader().propose("double"));
  count(cluster.leader(), 1);
  ASSERT_TRUE(cluster.replica(2).transfer_leadership(2));
  count(cluster.replica(2), 30);
  cluster.replica(3).restart();
  cluster.lose_messages(10);
  cluster.replica(2).propose("add", nullptr);
  EXPECT_TRUE(cluster.run_until([&] { return cluster.replica(1).status().stopped.has_value(); }));
  EXPECT_GT(counter_of(cluster.replica(3)).restored.index, 0U);
}

TEST(ADivergedReplica, keeps_running_while_the_majority_needs_it) {
  Cluster cluster({.machine = counter(), .entries_per_snapshot = 0});
  count(cluster.leader(), 1);
  cluster.replica(1).restart(undeclared());
  cluster.replica(3).crash();
  ASSERT_TRUE(cluster.leader().propose("double"));
  const std::uint64_t entry = cluster.leader().status().applied_index;
  cluster.run_for(2s);
  EXPECT_EQ(running(cluster), 2);
  EXPECT_THAT(cluster.replica(1).status().differs_from, ElementsAre(Pair(2, entry)));
  EXPECT_THAT(cluster.replica(2).status().differs_from, ElementsAre(Pair(1, entry)));
  EXPECT_THAT(cluster.replica(2).log(),
              Contains(HasSubstr("replica 1 has another result")).Times(1));
  cluster.replica(3).restart();
  EXPECT_TRUE(cluster.run_until([&] { return cluster.replica(1).status().stopped.has_value(); }));
}

TEST(ADifference, ends_when_a_snapshot_replaces_the_state) {
  Cluster cluster({.machine = counter(), .replicas = 4});
  count(cluster.leader(), 1);
  for (const ReplicaId id : {1U, 2U}) cluster.replica(id).restart(undeclared());
  ASSERT_TRUE(cluster.replica(3).transfer_leadership(3));
  ASSERT_TRUE(cluster.replica(3).propose("double"));
  ASSERT_TRUE(
      cluster.run_until([&] { return cluster.replica(3).status().differs_from.size() == 2; }));
  // The partition is too short for the others to forget replica 1.
  cluster.partition({1});
  for (int i = 0; i < 40; ++i) cluster.replica(3).propose("add", nullptr);
  cluster.run_for(110ms);
  cluster.heal();
  ASSERT_TRUE(
      cluster.run_until([&] { return counter_of(cluster.replica(1)).restored.index > 10; }));
  cluster.run_for(100ms);
  EXPECT_FALSE(cluster.replica(3).status().differs_from.contains(1));
  EXPECT_FALSE(cluster.replica(1).status().differs_from.contains(3));
}

TEST(Results, that_all_differ_stop_no_replica) {
  for (const bool deterministic : {true, false}) {
    std::string suffix;
    const auto machine = [&] {
      return counter({.deterministic = deterministic, .suffix = suffix += "x"})();
    };
    Cluster cluster({.machine = machine});
    count(cluster.leader(), 3);
    cluster.run_for(2s);
    EXPECT_EQ(running(cluster), 3);
    EXPECT_EQ(cluster.leader().status().differs_from.size(), deterministic ? 2U : 0U);
  }
}

// Its result is wrong for the command that names it.
struct Flaky : Counter {
  explicit Flaky(ReplicaId own) : Counter({}), name(std::to_string(own)) {}
  std::string apply(std::string_view command) override {
    return Counter::apply(command) + (command == name ? "!" : "");
  }
  std::string name;
};

TEST(Replicas, that_differ_at_different_entries_never_lose_their_majority) {
  int stopped = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    const ReplicaId size = seed % 4 == 0 ? 5 : 3;
    ReplicaId next = 0;
    Cluster cluster({.machine = [&] { return std::make_unique<Flaky>(++next); },
                     .replicas = size,
                     .seed = seed});
    const SimulatedReplica leader = cluster.leader();
    cluster.lose_messages(static_cast<unsigned>(seed % 30));
    for (ReplicaId id = 1; id <= size; ++id) {
      leader.propose(std::to_string(id), nullptr);
      cluster.run_for(10ms * (seed % 7));
    }
    cluster.run_for(1s);
    ASSERT_GT(2 * running(cluster, size), static_cast<int>(size)) << seed;
    stopped += static_cast<int>(size) - running(cluster, size);
  }
  EXPECT_GT(stopped, 0);
}

}  // namespace
}  // namespace cluster_tests::comparison
