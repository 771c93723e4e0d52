#pragma once

#include "raft/core/log.h"
#include "raft/node/messages.h"

/// Runs on the follower when the check fails at `asked`. Returns a position that might match.
inline raft::LogPosition answer(const raft::Log& followers, raft::LogPosition asked) {
  return followers.position(std::min(asked.index.previous(), followers.last_index()));
}

/// Runs on the leader with the follower's hint. Returns the position in its own log to try next.
inline raft::LogPosition next_try(const raft::Log& leaders, raft::LogPosition answered) {
  return leaders.position(std::min(answered.index, leaders.last_index()));
}
