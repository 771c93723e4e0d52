#pragma once
/// @file
/// Finds the periods in which the cluster has no excuse: it has a stable leader, and no fault
/// affects that leader or its quorum. Checks that demand progress apply only to such periods.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>

#include "sim/member_sim/simulated_cluster.h"

namespace raft::member_sim {

/// The time between calls of Health::sample() and Workload::poll().
inline constexpr Millis poll_interval{100};

class Health {
 public:
  explicit Health(SimulatedCluster& cluster) : cluster_(cluster) {}

  void sample();
  /// A transfer blocks the leader's writes for up to an election timeout.
  void expect_transfer(const Host& leader);

  /// For how long one leader has been able to commit, in one term.
  Millis stable_for() const { return stable_since_ ? cluster_.now() - *stable_since_ : Millis(0); }
  /// For how much of that time the host has been a sound, connected and up-to-date member.
  Millis served_for(const Host& host) const;

 private:
  bool follows(const Host& host, const Host& leader) const;

  SimulatedCluster& cluster_;
  Term term_;
  LogIndex first_index_;          // the leader's last index when it was first seen
  std::deque<LogIndex> commits_;  // its commit index at the last few samples
  std::optional<Millis> stable_since_;
  std::map<std::uint64_t, Millis> served_since_;     // by member ID
  std::map<std::uint64_t, Millis> transfers_until_;  // likewise
};

}  // namespace raft::member_sim
