// Replicas whose state machines take time, under load and without any fault.

#include <gtest/gtest.h>

#include <cstdint>

#include "raft/replica_sim/loaded_cluster.h"

namespace raft::replica_sim::loaded {
namespace {

TEST(ABacklog, CostsNoLeaderAndNoCommandThatCanBeAppliedInTime) {
  Cluster cluster(2ms);
  cluster.submit(cluster.leader(), Kind::propose, 1000, true);
  cluster.submit(cluster.follower(), Kind::propose, 1000, true);
  cluster.run(12s);
  EXPECT_EQ(cluster.elections(), 0U);
  EXPECT_EQ(cluster.rejected + cluster.unknown, 0);
  EXPECT_GT(cluster.succeeded, 6000);
  EXPECT_LE(cluster.leader().longest_batch, 7ms);
}

TEST(ABacklog, LetsRequestsTimeOutOnTimeEvenIfOneCallTakesManyTicks) {
  for (const Kind kind : {Kind::propose, Kind::read}) {
    for (const Millis call_time : {10ms, 200ms}) {
      Cluster cluster(call_time);
      cluster.submit(cluster.leader(), kind, 2000);
      cluster.run(request_timeout + 2 * call_time + 20ms);
      EXPECT_EQ(cluster.elections(), 0U);
      EXPECT_EQ(cluster.succeeded + cluster.rejected + cluster.unknown, 2000);
      EXPECT_GT(cluster.succeeded, 4s / call_time);
      EXPECT_EQ(cluster.unknown, 0);
    }
  }
}

TEST(ABacklog, EndsSoonAfterAnOverloadDuringWhichMostCallsWereUseful) {
  Cluster cluster(10ms);
  for (int i = 0; i < 200; ++i) {
    cluster.submit(cluster.leader(), Kind::propose, 100);
    cluster.run(100ms);
  }
  cluster.run(request_timeout);
  EXPECT_EQ(cluster.elections(), 0U);
  EXPECT_LE(cluster.longest_request, request_timeout + 30ms);
  EXPECT_GT(cluster.succeeded, 2400);
  EXPECT_EQ(cluster.unknown, 0);
  const std::uint64_t before = applied(cluster.leader());
  cluster.run(1s);
  EXPECT_EQ(applied(cluster.leader()), before);
}

TEST(ABacklog, LeavesNoOutcomeUnknownWhileQueriesTakeMostOfTheTime) {
  Cluster cluster(1ms);
  cluster.leader().query_time = 20ms;
  cluster.submit(cluster.leader(), Kind::read, 10, true);
  for (int i = 0; i < 100; ++i) {
    cluster.submit(cluster.leader(), Kind::propose, 100);
    cluster.run(100ms);
  }
  EXPECT_GT(cluster.rejected, 0);
  EXPECT_EQ(cluster.unknown, 0);
}

TEST(ABacklog, StaysShortAfterABurstOfSlowerCommands) {
  for (const Millis call_time : {2ms, 20ms}) {
    Cluster cluster(0ms);
    cluster.submit(cluster.leader(), Kind::propose, 10'000);
    cluster.run(1s);
    for (Replica* const at : {&cluster.leader(), &cluster.follower(), &cluster.follower(2)}) {
      at->max_call_time = call_time;
    }
    cluster.submit(cluster.leader(), Kind::propose, 20'000);
    cluster.run(request_timeout + 50ms);
    EXPECT_EQ(cluster.unknown, 0);
    const int before = cluster.succeeded;
    cluster.submit(cluster.follower(), Kind::read, 1);
    cluster.run(election_timeout);
    EXPECT_EQ(cluster.succeeded, before + 1);
  }
}

TEST(ABacklog, CostsNoLeaderAfterARestartOfTheCluster) {
  Cluster cluster(0ms);
  cluster.submit(cluster.leader(), Kind::propose, 9000);
  cluster.run(1s);
  for (Machine* const machine : cluster.replicas.machines()) cluster.replicas.crash(*machine, true);
  for (Machine* const machine : cluster.replicas.machines()) {
    cluster.replicas.find(machine->id)->max_call_time = 1ms;
    cluster.replicas.start(*machine);
  }
  cluster.run(3s);
  const std::uint64_t elections = cluster.elections();
  cluster.submit(cluster.leader(), Kind::read, 1);
  cluster.run(request_timeout + 20ms);
  EXPECT_EQ(cluster.rejected, 1);
  cluster.run(6s);
  EXPECT_GT(applied(cluster.leader()), 9000U);
  EXPECT_EQ(cluster.elections(), elections);
}

TEST(ABacklog, ShrinksAtARestartedFollowerAlthoughTheLoadNeverPauses) {
  Cluster cluster(2ms);
  cluster.submit(cluster.leader(), Kind::propose, 500, true);
  cluster.run(3s);
  Replica& restarted = cluster.follower();
  cluster.stop(restarted);
  cluster.replicas.start(restarted);
  cluster.run(13s);  // it has three seconds of log to apply again
  EXPECT_LT(applied(cluster.leader()), applied(restarted) + 200);
  const int before = cluster.succeeded;
  cluster.run(3s);
  EXPECT_GT(cluster.succeeded - before, 1800);  // the leader is back at full speed
  EXPECT_EQ(cluster.rejected + cluster.unknown, 0);
}

TEST(AStoppingLeader, LetsWritesResumeWithinATenthOfAnElectionTimeout) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Cluster cluster(Millis(seed % 3), seed, seed % 2 == 0 ? 3 : 5);
    Replica& leader = cluster.leader();
    Replica& follower = cluster.follower();
    const bool idle = seed % 4 < 2;
    if (!idle) {
      for (Replica* const at : {&follower, &cluster.follower(2)}) {
        cluster.submit(*at, Kind::propose, 4, true);
      }
    }
    cluster.run(Millis(200 + 7 * seed));
    const Millis stopping = cluster.stop(leader);
    cluster.submit(follower, Kind::propose, 1);
    cluster.run(2s);
    EXPECT_LE(stopping, election_timeout / 10) << seed;
    EXPECT_LE(cluster.longest_request, election_timeout / 10) << seed;
    EXPECT_GT(cluster.succeeded, 0) << seed;
    EXPECT_EQ(cluster.rejected + cluster.unknown, 0) << seed;
    EXPECT_EQ(cluster.elections(), 1U) << seed;
  }
}

TEST(AStoppingLeader, PrefersASuccessorWithoutABacklog) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    Cluster cluster(0ms, seed);
    Replica& current = cluster.follower(2);
    cluster.follower().max_call_time = 2ms;
    current.slow_disk_latency = 20ms;  // so that it replies last
    current.slow_disk_until = 1h;
    cluster.submit(cluster.leader(), Kind::propose, 3000);
    cluster.run(Millis(500 + 13 * seed));
    EXPECT_LE(cluster.stop(cluster.leader()), election_timeout / 5);
    EXPECT_TRUE(current.leads()) << seed;
  }
}

TEST(AStoppingLeader, LeavesNoOutcomeUnknownUnderOverload) {
  Cluster cluster(2ms);
  Replica& leader = cluster.leader();
  cluster.submit(leader, Kind::propose, 1000, true);
  cluster.submit(cluster.follower(), Kind::propose, 1000, true);
  cluster.run(3s);
  EXPECT_LT(cluster.stop(leader), election_timeout / 2);
  cluster.run(request_timeout);
  EXPECT_EQ(cluster.unknown, 0);
  EXPECT_EQ(cluster.rejected, 1000);  // the old leader's own
}

TEST(AStoppingLeader, FinishesTheCommandsInItsLogIfItIsTheOnlyMember) {
  Cluster alone(2ms, 1, 1);
  alone.submit(alone.leader(), Kind::propose, 1000, true);
  alone.run(1s);
  EXPECT_LT(alone.stop(alone.leader()), election_timeout / 2);
  EXPECT_EQ(alone.unknown, 0);
  EXPECT_EQ(alone.succeeded, std::ssize(alone.replicas.log()));
}

TEST(AStoppingLeader, StopsPromptlyWithoutASuccessor) {
  Cluster alone(0ms, 1, 1);
  EXPECT_LE(alone.stop(alone.leader()), 2ms);

  Cluster last(0ms);
  Replica& leader = last.leader();
  for (Replica* const follower : {&last.follower(), &last.follower(2)}) {
    EXPECT_LE(last.stop(*follower), 2ms);
  }
  EXPECT_LE(last.stop(leader), 12ms);  // it notices their absence at the next tick

  Cluster unresponsive(0ms);
  unresponsive.replicas.pause(unresponsive.follower(), 10s);
  unresponsive.replicas.pause(unresponsive.follower(2), 10s);
  EXPECT_LE(unresponsive.stop(unresponsive.leader()), election_timeout / 2 + 2ms);
}

TEST(AStoppingLeader, StopsPromptlyIfTheOthersStopDuringTheTransfer) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Cluster cluster(0ms, seed);
    Replica& leader = cluster.leader();
    Replica& first = cluster.follower();
    Replica& second = cluster.follower(2);
    const Millis since = cluster.replicas.now();
    cluster.replicas.shut_down(leader);
    cluster.run(Millis(seed));
    for (Replica* const replica : {&first, &second}) cluster.replicas.shut_down(*replica);
    while (leader.running || first.running || second.running) {
      cluster.run(1ms);
      for (Replica* const replica : {&leader, &first, &second}) {
        if (replica->running && replica->core->stopped()) cluster.replicas.crash(*replica, false);
      }
    }
    EXPECT_LE(cluster.replicas.now() - since, election_timeout / 10) << seed;
  }
}

}  // namespace
}  // namespace raft::replica_sim::loaded
