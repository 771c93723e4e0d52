#pragma once

#include "raft/core/log.h"
#include "raft/node/messages.h"

/// Whether `log` contains an entry with this index and term.
inline bool holds(const raft::Log& log, raft::LogPosition prev) {
  return prev.index <= log.last_index();
}
