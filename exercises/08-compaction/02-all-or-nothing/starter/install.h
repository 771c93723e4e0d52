#pragma once

#include "raft/core/log.h"

/// Updates a follower's log when a complete snapshot has arrived from the leader.
/// @param log   the follower's log
/// @param last  the index and term of the snapshot's last entry; never before log.start()
/// @return whether the state machine must be restored from the snapshot
inline bool install(raft::Log& log, raft::LogPosition last) {
  if (last.index <= log.last_index()) return false;  // The log is already long enough.
  log.reset(last);
  return true;
}
