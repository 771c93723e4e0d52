#pragma once

#include <span>

#include "raft/core/log.h"
#include "raft/node/messages.h"

/// Adds `entries` after index `prev`. The log already matches the leader's up to that index.
inline void merge(raft::Log& log, raft::LogIndex prev, std::span<const raft::Entry> entries) {
  log.truncate_from(prev.next());
  log.append(entries);
}
