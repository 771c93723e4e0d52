// Liveness with state machines and disks that are slow, or that hang. Each check runs for several
// seeds, and the simulation also checks that all replicas apply the same commands.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raft/replica_sim/loaded_cluster.h"
#include "raft/replica_sim/seeds.h"

namespace raft::replica_sim::loaded {
namespace {

constexpr Millis forever = 1h;

class SlowMachines : public testing::TestWithParam<std::uint64_t> {
 protected:
  static std::uint64_t seed() { return GetParam(); }
  static unsigned members() { return seed() % 2 == 0 ? 5 : 3; }
};

INSTANTIATE_TEST_SUITE_P(
    Seeds, SlowMachines,
    testing::Range<std::uint64_t>(1, 1 + std::min<std::uint64_t>(from_environment("RAFT_SEEDS", 2),
                                                                 20)));

std::vector<Replica*> all_of(Cluster& cluster) {
  std::vector<Replica*> all;
  for (const Machine* const machine : cluster.replicas.machines()) {
    all.push_back(cluster.replicas.find(machine->id));
  }
  return all;
}

// A transfer is no election by timeout, and leaves no replica without a leader for long.
void expect_a_leader_throughout(Cluster& cluster, Millis duration, int commands_per_step = 0) {
  Replica& client = cluster.follower();
  Millis without_leader{0};
  for (Millis time{0}; time < duration; time += 10ms) {
    cluster.submit(client, Kind::propose, commands_per_step);
    cluster.run(10ms);
    without_leader = client.core->status().leader ? 0ms : without_leader + 10ms;
    ASSERT_LE(without_leader, election_timeout / 10);
  }
}

TEST_P(SlowMachines, CommandsOfThreeSecondsCauseNoElection) {
  Cluster cluster(0ms, seed(), members());
  for (Replica* const replica : all_of(cluster)) replica->max_call_time = 3s;
  for (int i = 0; i < 4; ++i) {
    cluster.submit(cluster.follower(), Kind::propose, 1);
    expect_a_leader_throughout(cluster, 4s);
  }
  EXPECT_EQ(cluster.succeeded, 4);
}

TEST_P(SlowMachines, ACommandWithARequestIdMayWaitLongerThanTheResends) {
  Cluster cluster(0ms, seed(), members());
  for (Replica* const replica : all_of(cluster)) replica->max_call_time = 4s;
  for (const char* const id : {"a", "b", "c"}) {
    net::Result result = "pending";
    const net::Request request{.bytes = std::string(id) + " k=1", .request_id = id};
    cluster.replicas.submit(cluster.follower(), request, [&](const auto& own) { result = own; });
    cluster.run(2 * request_timeout);
    EXPECT_TRUE(result) << result.error().message;
    EXPECT_NE(result, "pending");
  }
}

TEST_P(SlowMachines, SnapshotsOfThreeSecondsLeaveNoOutcomeUnknown) {
  Cluster cluster(0ms, seed(), members(), {}, 1000);
  for (Replica* const replica : all_of(cluster)) {
    replica->snapshot_time = 3s;
    replica->blocks = true;
  }
  expect_a_leader_throughout(cluster, 30s, 1);
  cluster.run(request_timeout);
  EXPECT_GE(cluster.leader().snapshots, 1);
  EXPECT_EQ(cluster.succeeded, 3000);
  // A command can wait for a hand-over, and then for the next leader's snapshot.
  EXPECT_LE(cluster.longest_request, 3s + 5 * election_timeout / 4);
}

TEST_P(SlowMachines, ALeaderThatHangsIsReplaced) {
  Cluster cluster(0ms, seed(), members());
  Replica& hung = cluster.leader();
  Replica& client = cluster.follower();
  cluster.replicas.slow_jobs(hung, forever);
  cluster.submit(client, Kind::propose, 1);
  cluster.run(3 * election_timeout / 2);
  EXPECT_FALSE(hung.leads());
  EXPECT_LE(time_until_a_write(cluster, client), election_timeout / 10);

  // Its own blocking callers are served by the new leader.
  hung.blocks = true;
  const int before = cluster.succeeded;
  cluster.submit(hung, Kind::propose, 1);
  cluster.submit(hung, Kind::read, 1);
  cluster.run(election_timeout / 2);
  EXPECT_EQ(cluster.succeeded, before + 2);
}

TEST(AMachineThatHangs, LetsBlockingCallsTimeOutAndKeepsNothingOfThem) {
  Cluster cluster(0ms, 1, 1);
  Replica& alone = cluster.leader();
  alone.blocks = true;
  cluster.replicas.slow_jobs(alone, 30s);
  for (int i = 0; i < 2000; ++i) {
    cluster.submit(alone, Kind::propose, 5);
    cluster.submit(alone, Kind::read, 50);
    cluster.run(10ms);
  }
  cluster.run(request_timeout + 20ms);
  EXPECT_EQ(cluster.rejected + cluster.unknown, 110'000);
  EXPECT_LE(cluster.longest_request, request_timeout + 20ms);
  EXPECT_LE(cluster.unknown, 16) << "only the first window enters the log";
  EXPECT_EQ(alone.core->pending().count, 0U);
  cluster.run(6s);
  EXPECT_LE(time_until_a_write(cluster, alone), election_timeout / 10);
  cluster.submit(alone, Kind::read, 1);
  cluster.run(20ms);
  EXPECT_EQ(cluster.rejected + cluster.unknown, 110'000);
}

// The limit on the backlog is 2,000 entries or so, and the load has ten times as many.
TEST_P(SlowMachines, WritesResumeWhenTheMajorityNeedsASlowOrHungFollower) {
  for (const bool hangs : {false, true}) {
    Cluster cluster(0ms, seed(), 3, {.max_backlog_bytes = 80'000, .chunk_bytes = 20'000}, 500);
    Replica& leader = cluster.leader();
    Replica& slow = cluster.follower();
    Replica& healthy = cluster.follower(2);
    slow.max_call_time = 20ms;
    if (hangs) cluster.replicas.slow_jobs(slow, 30s);
    for (int step = 0; step < 1000; ++step) {
      if (step == 400 + 10 * static_cast<int>(seed())) cluster.replicas.crash(healthy, false);
      cluster.submit(leader, Kind::propose, 20);
      cluster.run(10ms);
    }
    cluster.run(election_timeout);
    EXPECT_EQ(cluster.succeeded, 20'000);
    EXPECT_LE(cluster.longest_request, election_timeout / 2);
    EXPECT_TRUE(has_logged(slow, "skipping to the leader's snapshot"));
    EXPECT_EQ(cluster.elections(), 0U);

    slow.max_call_time = 0ms;
    cluster.run(30s);
    EXPECT_EQ(applied(slow), applied(leader));
  }
}

// It has stopped storing entries, so the leader's snapshot is ahead of its log when it is needed.
TEST_P(SlowMachines, WritesResumeWhenTheMajorityNeedsAFollowerThatIsFull) {
  Cluster cluster(0ms, seed(), 3, {.max_backlog_bytes = 8000, .chunk_bytes = 1000}, 100);
  Replica& leader = cluster.leader();
  Replica& hung = cluster.follower();
  leader.version = coordination::numbers_version;
  cluster.replicas.slow_jobs(hung, forever);
  for (int step = 0; step < 90; ++step) {
    cluster.submit(leader, Kind::propose, 10);
    cluster.run(10ms);
  }
  leader.version = coordination::starts_version;
  cluster.replicas.crash(cluster.follower(2), false);
  EXPECT_LE(time_until_a_write(cluster, leader), election_timeout);
}

TEST(AMachineThatHangs, StoresNoMoreThanItsLimitIfItsLeaderIsTooOldToSendASnapshot) {
  Cluster cluster(0ms, 1, 3, {.max_backlog_bytes = 4000}, 1'000'000);
  cluster.leader().version = coordination::numbers_version;
  Replica& hung = cluster.follower();
  cluster.replicas.slow_jobs(hung, 6s);
  for (int step = 0; step < 200; ++step) {
    cluster.submit(cluster.leader(), Kind::propose, 20);
    cluster.run(10ms);
  }
  EXPECT_GT(cluster.succeeded, 3900);

  // Cut off, it can apply only what it has stored: 100 entries, and those that were in flight.
  cluster.replicas.cut(cluster.leader(), hung, 8s);
  cluster.run(8s);
  EXPECT_LT(applied(hung), 200U);
  cluster.run(10s);
  EXPECT_EQ(applied(hung), applied(cluster.leader()));
}

// The campaign has too few commands for a large backlog, so this mixes one with the other faults.
TEST_P(SlowMachines, SkipToSnapshotsSafelyDespiteOtherFaults) {
  Cluster cluster(0ms, seed(), members(), {.max_backlog_bytes = 8000, .chunk_bytes = 3000}, 100);
  const std::vector<Replica*> all = all_of(cluster);
  Random random(seed());
  const auto any = [&]() -> Replica& { return *all[random.between(0, all.size() - 1)]; };
  const auto up_to = [&](std::uint64_t most) { return Millis(random.between(0, most)); };
  for (int second = 0; second < 30; ++second) {
    cluster.replicas.slow_jobs(any(), up_to(5000));
    any().restore_time = up_to(2000);
    any().snapshot_time = up_to(500);
    Replica& victim = any();
    const std::uint64_t fault = random.between(0, 7);
    if (fault <= 1) cluster.replicas.crash(victim, fault == 1);
    if (fault == 2) cluster.replicas.cut(victim, any(), up_to(3000));
    if (fault == 3) cluster.replicas.degrade({10, 10, 10, 500ms}, up_to(2000));
    if (fault == 4) cluster.replicas.slow_disk(victim, 50ms, up_to(2000));
    cluster.replicas.start(victim);
    for (int step = 0; step < 50; ++step) {
      cluster.submit(any(), Kind::propose, 5);
      cluster.run(20ms);
    }
  }
  cluster.run(20s);
  const auto has_skipped = [](const Replica* one) { return has_logged(*one, "skipping to the"); };
  EXPECT_TRUE(std::ranges::any_of(all, has_skipped));
  EXPECT_GE(std::ssize(cluster.replicas.log()), cluster.succeeded);
  EXPECT_LE(std::ssize(cluster.replicas.log()), cluster.succeeded + cluster.unknown);
  for (const Replica* const replica : all) EXPECT_EQ(applied(*replica), applied(cluster.leader()));
}

// Adds replica 9 while the cluster applies 1,000 commands a second.
net::Result add_under_load(Cluster& cluster, Replica& added) {
  std::optional<net::Result> result;
  Replica& at = cluster.leader();
  cluster.replicas.submit(at, {Kind::add_member, added.id, added.url},
                          [&](const net::Result& outcome) { result = outcome; });
  while (!result) {
    cluster.submit(at, Kind::propose, 10);
    cluster.run(10ms);
  }
  return *result;
}

TEST_P(SlowMachines, AReplicaWithASlowRestoreJoinsAfterOne) {
  Cluster cluster(0ms, seed(), 3, {}, 1500);
  cluster.submit(cluster.leader(), Kind::propose, 5000);
  cluster.run(2s);
  Replica& added = cluster.replicas.join(9);
  added.restore_time = 7s;
  const Millis since = cluster.replicas.now();
  const net::Result result = add_under_load(cluster, added);
  EXPECT_TRUE(result) << result.error().message;
  EXPECT_EQ(added.restores, 1);
  EXPECT_GT(cluster.replicas.now() - since, 7s) << "it gets its vote only after the restore";
  EXPECT_LT(cluster.replicas.now() - since, 7s + election_timeout);
  EXPECT_EQ(cluster.rejected + cluster.unknown, 0);
}

TEST_P(SlowMachines, AnAdditionCostsNoLeaderIfSnapshotsAreSlow) {
  Cluster cluster(0ms, seed(), 3, {}, 5000);
  for (Replica* const replica : all_of(cluster)) replica->snapshot_time = 3s;
  cluster.submit(cluster.follower(), Kind::propose, 7500);
  cluster.run(15s);
  cluster.submit(cluster.follower(), Kind::propose, 1100);
  cluster.run(15s);
  const std::uint64_t elections = cluster.elections();
  EXPECT_TRUE(add_under_load(cluster, cluster.replicas.join(9)));
  EXPECT_EQ(cluster.elections(), elections);
}

TEST_P(SlowMachines, AReplicaWithSlowSyncsJoinsAtTheFirstTry) {
  Cluster cluster(0ms, seed(), 3, {}, 5000);
  cluster.padding = 1 << 20;
  for (int i = 0; i < 10; ++i) EXPECT_LE(time_until_a_write(cluster, cluster.leader()), 200ms);
  cluster.padding = 0;
  cluster.submit(cluster.leader(), Kind::propose, 2000);
  cluster.run(2s);
  Replica& added = cluster.replicas.join(9);
  added.slow_disk_latency = 10ms;
  added.slow_disk_until = forever;
  const Millis since = cluster.replicas.now();
  const net::Result result = add_under_load(cluster, added);
  EXPECT_LT(cluster.replicas.now() - since, election_timeout) << "a sync per chunk takes 1.6 s";
  EXPECT_TRUE(result) << result.error().message;
  EXPECT_EQ(added.restores, 1);
  EXPECT_EQ(cluster.rejected + cluster.unknown, 0);
}

TEST(Snapshots, StayInProportionToTheCommands) {
  Cluster cluster(0ms, 1, 1, {}, 100);
  Replica& alone = cluster.leader();
  cluster.padding = 100'000;
  for (int i = 0; i < 200; ++i) time_until_a_write(cluster, alone);
  cluster.padding = 0;
  cluster.run(1s);
  const int before = alone.snapshots;
  cluster.submit(alone, Kind::propose, 20'000);  // less than a twentieth of the state
  cluster.run(2s);
  EXPECT_GE(before, 1);
  EXPECT_LE(alone.snapshots - before, 1);
  EXPECT_EQ(cluster.rejected + cluster.unknown, 0);
}

TEST_P(SlowMachines, ReplicasTakeTheirSnapshotsAtDifferentEntries) {
  Cluster cluster(0ms, seed(), members(), {}, 1000);
  int together = 0;
  std::vector<int> counts(members());
  for (int step = 0; step < 1200; ++step) {
    cluster.submit(cluster.leader(), Kind::propose, 10);
    cluster.run(10ms);
    unsigned now = 0;
    for (const Replica* const replica : all_of(cluster)) {
      now += std::exchange(counts[replica->id - 1], replica->snapshots) != replica->snapshots;
    }
    together += 2 * now > members();
  }
  EXPECT_GE(counts[0], 8);
  EXPECT_LE(together, 1);
}

}  // namespace
}  // namespace raft::replica_sim::loaded
