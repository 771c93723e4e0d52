// Replicas whose state machines take time, under load and without any fault.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "raft/replica_sim/simulated_replicas.h"

namespace raft::replica_sim::backlog_test {
namespace {

using namespace std::chrono_literals;
using Kind = net::Request::Kind;

constexpr Millis election_timeout = 1s;
constexpr Millis request_timeout = 5s;

// The library's default timing.
member_sim::ClusterSettings settings(std::uint64_t seed, unsigned members) {
  member_sim::ClusterSettings settings{.seed = seed, .members = members, .max_latency = 1ms};
  settings.member.tick = 10ms;
  settings.member.raft.timing = {100, 200, 10};
  settings.member.raft.entries_per_snapshot = 0;
  settings.member.request_timeout = 500;
  settings.member.log.segment_size = 1 << 20;
  return settings;
}

class Cluster {
 public:
  explicit Cluster(Millis call_time, std::uint64_t seed = 1, unsigned members = 3,
                   const net::Pacing& pacing = {})
      : replicas(settings(seed, members), report_, call_time, pacing) {
    replicas.turn_ended = [](Replica&, const net::Members&) {};
    run(4s);
    first_term_ = term();
  }
  ~Cluster() { EXPECT_FALSE(report_.failure) << report_.failure->detail; }

  void run(Millis duration) { replicas.run_to(replicas.now() + duration); }
  Replica& leader() { return *replicas.leader(); }
  Replica& follower(unsigned n = 1) {
    return *replicas.find((leader().id + n - 1) % replicas.machines().size() + 1);
  }
  std::uint64_t elections() { return term() - first_term_; }

  // With `repeat`, each result starts another request, while the replica runs.
  void submit(Replica& at, Kind kind, int count, bool repeat = false) {
    for (int i = 0; i < count; ++i) {
      const std::string bytes = kind == Kind::read ? "k" : fmt::format("#{} k=1", ++sent);
      replicas.submit(at, {.kind = kind, .bytes = bytes},
                      [=, this, &at, since = replicas.now()](const net::Result& result) {
                        record(result, replicas.now() - since);
                        const bool stopped = !at.core || (!result && result.error().permanent);
                        if (repeat && !stopped) submit(at, kind, 1, true);
                      });
    }
  }

  // Returns how long that took.
  Millis stop(Replica& replica) {
    const Millis since = replicas.now();
    replicas.shut_down(replica);
    while (!replica.core->stopped() || replica.paused_until >= replicas.now()) run(1ms);
    replicas.crash(replica, false);
    return replicas.now() - since;
  }

  int sent = 0;  // commands
  int succeeded = 0;
  int rejected = 0;
  int unknown = 0;
  Millis longest_request{0};

 private:
  member_sim::Report report_;
  std::uint64_t first_term_ = 0;

  std::uint64_t term() { return leader().core->status().term; }
  void record(const net::Result& result, Millis latency) {
    longest_request = std::max(longest_request, latency);
    ++(result ? succeeded : result.error().kind == net::Error::Kind::rejected ? rejected : unknown);
  }

 public:
  SimulatedReplicas replicas;
};

std::uint64_t applied(const Replica& replica) { return replica.core->status().applied_index; }

TEST(ABacklog, CostsNoLeaderAndNoCommandThatCanBeAppliedInTime) {
  Cluster cluster(2ms);
  cluster.submit(cluster.leader(), Kind::propose, 1000, true);
  cluster.submit(cluster.follower(), Kind::propose, 1000, true);
  cluster.run(12s);
  EXPECT_EQ(cluster.elections(), 0U);
  EXPECT_EQ(cluster.rejected + cluster.unknown, 0);
  EXPECT_GT(cluster.succeeded, 6000);
  EXPECT_LE(cluster.leader().longest_turn, 7ms);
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

TEST(ABacklog, IsLimitedAtALeaderWhoseCommandsSuddenlyGetSlow) {
  Cluster cluster(0ms);
  cluster.submit(cluster.leader(), Kind::propose, 1000);
  cluster.run(1s);
  cluster.leader().max_call_time = 2ms;
  cluster.submit(cluster.leader(), Kind::propose, 20'000);
  cluster.run(request_timeout + 20ms);
  EXPECT_GT(cluster.rejected, 11'000);  // about 8,192 have entered the log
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

TEST(ABacklog, StaysWithinItsLimitAtAFollowerThatCatchesUp) {
  for (const net::Pacing& pacing :
       {net::Pacing{.max_backlog_entries = 100}, net::Pacing{.max_backlog_bytes = 4000}}) {
    Cluster cluster(0ms, 1, 3, pacing);
    Replica& slow = cluster.follower();
    slow.max_call_time = 2ms;
    for (int i = 0; i < 200; ++i) {
      cluster.submit(cluster.leader(), Kind::propose, 20);
      cluster.run(10ms);
    }
    EXPECT_EQ(cluster.rejected + cluster.unknown, 0);
    EXPECT_GT(cluster.succeeded, 3900);

    // Cut off, it can apply only what it has accepted: the limit, and one message of 1,024 entries.
    const std::uint64_t before = applied(slow);
    cluster.replicas.cut(cluster.leader(), slow, 8s);
    cluster.run(8s);
    EXPECT_LT(applied(slow) - before, 100U + 1024U);
    cluster.run(10s);
    EXPECT_EQ(applied(slow), applied(cluster.leader()));
    EXPECT_EQ(cluster.elections(), 0U);
    EXPECT_LE(slow.longest_turn, 7ms);
  }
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
}  // namespace raft::replica_sim::backlog_test
