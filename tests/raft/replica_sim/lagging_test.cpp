// A replica whose state machine is far behind must not hold up the others.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/replica_sim/loaded_cluster.h"
#include "raft/replica_sim/seeds.h"

namespace raft::replica_sim::loaded {
namespace {

// A split vote costs any cluster another election, so the limit counts from the first new leader.
TEST(AfterALeaderCrash, WritesResumeSoonWhoeverWins) {
  const std::uint64_t seeds = std::min<std::uint64_t>(from_environment("RAFT_SEEDS", 24), 300);
  std::uint64_t slow_winners = 0;
  std::uint64_t in_three_timeouts = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const unsigned members = seed % 2 == 0 ? 3 : 5;
    Cluster cluster(0ms, seed, members);
    Replica& crashed = cluster.leader();
    Replica& healthy = cluster.follower(members - 1);
    std::vector<Replica*> slow;
    for (unsigned n = 1; n <= members / 2; ++n) slow.push_back(&cluster.follower(n));
    for (Replica* const replica : slow) replica->max_call_time = Millis(10 + seed % 7 * 5);
    cluster.submit(crashed, Kind::propose, 3000);
    cluster.run(Millis(1000 + 13 * seed));

    cluster.replicas.crash(crashed, false);
    const Millis crashed_at = cluster.replicas.now();
    cluster.replicas.start(crashed);
    while (cluster.replicas.leader() == nullptr) cluster.run(10ms);
    slow_winners += static_cast<std::uint64_t>(std::ranges::count(slow, &cluster.leader()));
    EXPECT_LE(time_until_a_write(cluster, healthy), election_timeout) << seed;
    if (cluster.replicas.now() - crashed_at <= 3 * election_timeout) ++in_three_timeouts;
    EXPECT_EQ(std::ranges::count(slow, &cluster.leader()), 0) << seed;
  }
  EXPECT_GT(slow_winners, seeds / 8);
  EXPECT_GE(in_three_timeouts, seeds * 9 / 10);
}

TEST(AfterALeaderCrash, AFollowerAcknowledgesWhileItReplays) {
  Cluster cluster(0ms);
  Replica& healthy = cluster.follower();
  Replica& replaying = cluster.follower(2);
  cluster.submit(cluster.leader(), Kind::propose, 5000);
  cluster.run(2s);
  cluster.replicas.crash(replaying, false);
  replaying.max_call_time = 10ms;
  cluster.replicas.start(replaying);
  cluster.run(1s);

  cluster.replicas.crash(cluster.leader(), false);
  while (cluster.replicas.leader() == nullptr) cluster.run(10ms);
  EXPECT_LE(time_until_a_write(cluster, healthy), election_timeout);
  EXPECT_LT(applied(replaying), 2500U);
}

TEST(ALeaderThatFallsBehind, HandsOverAndSaysWhy) {
  Cluster cluster(0ms);
  Replica& first = cluster.leader();
  Replica& client = cluster.follower();
  cluster.submit(first, Kind::propose, 2000, true);
  cluster.run(100ms);
  first.max_call_time = 50ms;
  cluster.run(election_timeout);
  EXPECT_FALSE(first.leads());
  EXPECT_TRUE(has_logged(first, "transferring the leadership to replica"));
  EXPECT_LE(time_until_a_write(cluster, client), 100ms);
}

TEST(AFollowerThatIsFarBehind, ForwardsItsReads) {
  Cluster cluster(0ms);
  Replica& slow = cluster.follower();
  slow.max_call_time = 20ms;
  cluster.submit(cluster.leader(), Kind::propose, 3000);
  for (int i = 0; i < 100; ++i) {  // the first ones begin before it knows that it is behind
    cluster.submit(slow, Kind::read, 1);
    cluster.run(10ms);
  }
  cluster.run(1s);
  EXPECT_LT(applied(slow), 300U);
  EXPECT_EQ(cluster.succeeded, 3100);
  EXPECT_LT(cluster.longest_request, election_timeout);
}

int writes_in_a_minute(Millis follower_call_time, std::vector<std::string>& logged) {
  Cluster cluster(2ms);
  cluster.follower().max_call_time = follower_call_time;
  cluster.submit(cluster.leader(), Kind::propose, 100, true);
  cluster.run(60s);
  logged = cluster.leader().logged;
  std::erase_if(logged, [&](const std::string& line) {
    return !line.contains(fmt::format("replica {}", cluster.follower().id));
  });
  return cluster.succeeded;
}

TEST(AHopelessFollower, DoesNotSlowTheLeaderAndIsNamedInItsLog) {
  std::vector<std::string> logged;
  const int usual = writes_in_a_minute(2ms, logged);
  EXPECT_TRUE(logged.empty());
  for (const Millis call_time : {3ms, 20ms}) {
    EXPECT_GT(writes_in_a_minute(call_time, logged), usual * 97 / 100);
    ASSERT_GE(logged.size(), 2U);
    EXPECT_LE(logged.size(), 6U);
    EXPECT_TRUE(logged[0].starts_with("slowing down so that replica")) << logged[0];
    EXPECT_TRUE(logged[1].ends_with("too slowly to catch up")) << logged[1];
  }
}

// One replica with 20,000 commands in its log. From now on, a command takes about 1.5 ms.
class Addition {
 public:
  Addition(std::uint64_t entries_per_snapshot, Millis membership_timeout, unsigned members = 1)
      : cluster(0ms, 1, members, {}, entries_per_snapshot) {
    for (Machine* const machine : cluster.replicas.machines()) {
      Replica& replica = *cluster.replicas.find(machine->id);
      replica.membership_timeout = static_cast<std::uint64_t>(membership_timeout / 10ms);
      cluster.replicas.crash(replica, false);
      cluster.replicas.start(replica);
    }
    cluster.run(5s);
    for (int i = 0; i < 20; ++i) {
      cluster.submit(cluster.leader(), Kind::propose, 1000);
      cluster.run(100ms);
    }
    cluster.leader().max_call_time = 2ms;
    cluster.submit(cluster.leader(), Kind::propose, 200, true);
  }

  Replica& start_new_replica(Millis call_time) {
    Replica& added = cluster.replicas.join(9);
    added.max_call_time = call_time;
    return added;
  }

  net::Result add(Replica& at, const Replica& added) {
    std::optional<net::Result> result;
    const Millis since = cluster.replicas.now();
    cluster.replicas.submit(at, {Kind::add_member, added.id, added.url},
                            [&](const net::Result& outcome) { result = outcome; });
    while (!result) cluster.run(10ms);
    took = cluster.replicas.now() - since;
    return *result;
  }

  Cluster cluster;
  Millis took{0};
};

TEST(AddingAMember, SendsASnapshotInsteadOfALongLog) {
  Addition addition(1'000'000'000, 60s);
  EXPECT_TRUE(addition.add(addition.cluster.leader(), addition.start_new_replica(2ms)));
  EXPECT_LT(addition.took, 3 * election_timeout);
  EXPECT_EQ(addition.cluster.rejected + addition.cluster.unknown, 0);
}

TEST(AddingAMember, WaitsForALongReplayIfSnapshotsAreOff) {
  Addition addition(0, 400s);
  const net::Result result =
      addition.add(addition.cluster.leader(), addition.start_new_replica(2ms));
  EXPECT_TRUE(result) << result.error().message;
  EXPECT_GT(addition.took, 15 * election_timeout);
  EXPECT_EQ(addition.cluster.rejected + addition.cluster.unknown, 0);
}

TEST(AddingAMember, FailsAtItsDeadlineWithTheCauseIfTheNewReplicaIsTooSlow) {
  for (const bool at_leader : {true, false}) {
    Addition addition(0, 25s, 3);
    Replica& at = at_leader ? addition.cluster.leader() : addition.cluster.follower();
    const net::Result result = addition.add(at, addition.start_new_replica(50ms));
    ASSERT_FALSE(result);
    EXPECT_TRUE(result.error().message.contains("replica 9 has applied only"))
        << result.error().message;
    EXPECT_GT(addition.took, 15 * election_timeout);
  }
}

TEST(AddingAMember, FailsWithTheCauseIfTheNewReplicaIsNotRunning) {
  for (const Millis membership_timeout : {5s, 60s}) {
    Addition addition(0, membership_timeout);
    Replica& added = addition.start_new_replica(2ms);
    addition.cluster.replicas.crash(added, false);
    const net::Result result = addition.add(addition.cluster.leader(), added);
    ASSERT_FALSE(result);
    EXPECT_TRUE(result.error().message.contains("replica 9 has not responded"))
        << result.error().message;
    EXPECT_LT(addition.took, 12s);
  }
}

}  // namespace
}  // namespace raft::replica_sim::loaded
