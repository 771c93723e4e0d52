#pragma once
/// @file
/// Simulated replicas with the library's default timing, and clients that count their results.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "raft/replica_sim/simulated_replicas.h"

namespace raft::replica_sim::loaded {

using namespace std::chrono_literals;
using Kind = net::Request::Kind;

inline constexpr Millis election_timeout = 1s;
inline constexpr Millis request_timeout = 5s;

inline member_sim::ClusterSettings settings(std::uint64_t seed, unsigned members,
                                            std::uint64_t entries_per_snapshot) {
  member_sim::ClusterSettings settings{.seed = seed, .members = members, .max_latency = 1ms};
  settings.member.tick = 10ms;
  settings.member.raft.timing = {100, 200, 10};
  settings.member.raft.entries_per_snapshot = entries_per_snapshot;
  settings.member.request_timeout = 500;
  settings.member.log.segment_size = 1 << 20;
  return settings;
}

class Cluster {
 public:
  explicit Cluster(Millis call_time, std::uint64_t seed = 1, unsigned members = 3,
                   const net::Pacing& pacing = {}, std::uint64_t entries_per_snapshot = 0)
      : replicas(settings(seed, members, entries_per_snapshot), report_, call_time, pacing) {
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
      const std::string bytes =
          kind == Kind::read ? "k" : fmt::format("#{}{:.<{}} k=1", ++sent, "", padding);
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
    while (!replica.core->stopped() || !replica.callbacks.empty()) run(1ms);
    replicas.crash(replica, false);
    return replicas.now() - since;
  }

  std::size_t padding = 0;  // bytes in each command, which the state machine keeps
  int sent = 0;             // commands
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

inline std::uint64_t applied(const Replica& replica) {
  return replica.core->status().applied_index;
}

inline bool has_logged(const Replica& replica, std::string_view text) {
  return std::ranges::any_of(replica.logged, [&](const auto& line) { return line.contains(text); });
}

// Proposes a command every 20 ms, and returns the time until the first succeeds.
inline Millis time_until_a_write(Cluster& cluster, Replica& at) {
  const Millis since = cluster.replicas.now();
  const int before = cluster.succeeded;
  while (cluster.succeeded == before && cluster.replicas.now() - since < 20s) {
    cluster.submit(at, Kind::propose, 1);
    cluster.run(20ms);
  }
  return cluster.replicas.now() - since;
}

}  // namespace raft::replica_sim::loaded
