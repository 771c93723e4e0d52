#pragma once

#include <optional>

#include "raft/core/majority.h"
#include "raft/core/server_set.h"

/// The servers that have granted a pre-vote. It has no value when no poll is running.
using Willing = std::optional<raft::ServerSet>;

/// Called when the election timer of the server `me` expires.
/// @return whether to start an election now
inline bool timed_out(Willing& willing, raft::ServerId me, raft::ServerSet voters) {
  return true;  // Without pre-vote, every timeout starts an election.
}

/// Called when a pre-vote reply arrives. `yes` is true if `from` granted its pre-vote.
/// @return whether to start an election now
inline bool answered(Willing& willing, raft::ServerId from, bool yes, raft::ServerSet voters) {
  return false;
}
