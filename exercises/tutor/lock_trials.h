#pragma once
/// @file
/// Programs that write to a file server in turn, as a lock in the store allows it, and stand still
/// at the wrong moment.

#include <cstdint>
#include <string>

#include "raftd/store/requests.h"
#include "raftd/store/responses.h"

/// What a reader decides about the lock.
struct LockRules {
  /// What a program asks of the store to get the lock.
  raft::store::Txn (*take)(const std::string& who, raft::store::LeaseId lease);
  /// With which number it signs its writes from then on. `taken` is the store's answer to take().
  std::int64_t (*token)(const raft::store::Response& taken, raft::store::LeaseId lease);
  /// The file server: is a write with this number executed? `remembered` is 0 at first.
  bool (*admits)(std::int64_t& remembered, std::int64_t token);
};

/// What goes wrong if two want the lock at the same time, and if its holder dies; "" if nothing
/// does. So do the others.
std::string trouble_with_two(const LockRules& rules);
/// If nobody stands still, and each holder writes several times.
std::string trouble_in_turn(const LockRules& rules);
/// If a holder stands still until its lease has run out, and goes on behind the next one.
std::string trouble_with_a_pause(const LockRules& rules);
/// In thousands of drawn nights with three programs.
std::string trouble_on_drawn_nights(const LockRules& rules);
