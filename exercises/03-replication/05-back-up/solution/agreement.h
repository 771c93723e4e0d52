#pragma once

#include "raft/core/log.h"
#include "raft/node/messages.h"

/// Runs on the follower when the check fails at `asked`. Returns a position that might match.
inline raft::LogPosition answer(const raft::Log& followers, raft::LogPosition asked) {
  return followers.last_not_after(asked.term, asked.index.previous());
}

/// Runs on the leader with the follower's hint. Returns the position in its own log to try next.
inline raft::LogPosition next_try(const raft::Log& leaders, raft::LogPosition answered) {
  return leaders.last_not_after(answered.term, answered.index);
}
