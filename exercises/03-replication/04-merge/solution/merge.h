#pragma once

#include <span>

#include "raft/core/log.h"
#include "raft/node/messages.h"

/// Adds `entries` after index `prev`. The log already matches the leader's up to that index.
inline void merge(raft::Log& log, raft::LogIndex prev, std::span<const raft::Entry> entries) {
  const raft::LogIndex first = log.first_missing(prev, entries);
  const std::uint64_t known = first.value - prev.value - 1;
  if (known == entries.size()) return;
  log.truncate_from(first);
  log.append(entries.subspan(known));
}
