#pragma once

#include "core/log.h"

/// A leader's snapshot is here. Makes the log fit to it.
/// @param log   the follower's
/// @param last  the position of the last entry that the snapshot replaces; not before log.start()
/// @return whether the state machine takes the snapshot's state
inline bool install(raft::Log& log, raft::LogPosition last) {
  if (log.holds(last)) return false;
  log.reset(last);
  return true;
}
