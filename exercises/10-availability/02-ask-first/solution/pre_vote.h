#pragma once

#include <optional>

#include "raft/core/majority.h"
#include "raft/core/server_set.h"

/// The servers that have granted a pre-vote. It has no value when no poll is running.
using Willing = std::optional<raft::ServerSet>;

/// Ends the poll and returns true if a majority has granted a pre-vote.
inline bool settled(Willing& willing, raft::ServerSet voters) {
  if (!raft::has_majority(*willing, voters)) return false;
  willing.reset();
  return true;
}

/// Called when the election timer of the server `me` expires.
/// @return whether to start an election now
inline bool timed_out(Willing& willing, raft::ServerId me, raft::ServerSet voters) {
  willing = raft::ServerSet{me};
  return settled(willing, voters);
}

/// Called when a pre-vote reply arrives. `yes` is true if `from` granted its pre-vote.
/// @return whether to start an election now
inline bool answered(Willing& willing, raft::ServerId from, bool yes, raft::ServerSet voters) {
  if (!willing || !yes) return false;
  willing->add(from);
  return settled(willing, voters);
}
