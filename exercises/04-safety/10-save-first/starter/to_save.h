#pragma once

#include <optional>

#include "raft/node/effects.h"

/// Returns what must be persisted at the end of a step.
/// @param on_disk       the persisted term and vote
/// @param now           the current term and vote
/// @param changed_from  the first log index that this step changed, if any
inline raft::Save to_save(const raft::TermAndVote& on_disk, const raft::TermAndVote& now,
                          std::optional<raft::LogIndex> changed_from) {
  raft::Save save;
  if (now.current_term != on_disk.current_term) save.term_and_vote = now;
  return save;
}
