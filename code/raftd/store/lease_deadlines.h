#pragma once
/// @file
/// When a lease ends, as the leader sees it. This is no part of the state, and needs not to be the
/// same anywhere: only one server keeps it, and what it decides becomes a command, LeaseRevoke. A
/// lease is a promise to wait at least so long. So a new leader, which does not know when the
/// clients were last heard, gives each lease all of its time again, or what a LeaseCheckpoint says
/// is left.
///
/// There is no clock in here either. Whoever has one says what time it is.

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "raftd/store/leases.h"
#include "raftd/store/requests.h"

namespace raft::store {

/// Times are those of any clock that never goes back. A regular value.
class LeaseDeadlines {
 public:
  using Time = std::chrono::milliseconds;

  LeaseDeadlines() = default;
  /// A server begins to lead with these leases.
  LeaseDeadlines(const Leases& leases, Time now);

  /// A lease was granted, or a client has said that it lives: it has all of its time again.
  void renew(const Lease& lease, Time now);
  /// It was revoked.
  void forget(LeaseId id);

  /// What is to be revoked now, the earliest first. They are named again until they are forgotten.
  std::vector<LeaseId> expired(Time now) const;
  /// When the next one ends; none, if there is none.
  std::optional<Time> next() const;
  /// In seconds, rounded up; none if there is no such lease, 0 if its time has passed.
  std::optional<std::int64_t> remaining(LeaseId id, Time now) const;
  /// When the lease ends; none if there is no such lease.
  std::optional<Time> deadline(LeaseId id) const;
  /// What all of them have left, for the log.
  LeaseCheckpoint checkpoint(Time now) const;

  friend bool operator==(const LeaseDeadlines&, const LeaseDeadlines&) = default;

 private:
  void set(LeaseId id, Time deadline);

  std::map<LeaseId, Time> deadlines_;
  std::set<std::pair<Time, LeaseId>> in_order_;
};

}  // namespace raft::store
