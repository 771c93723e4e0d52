#pragma once

#include "raft/core/majority.h"
#include "read_trials.h"

/// Whether the leader may serve this read now, with its commit index as the read index.
/// @param read    the read's number; reads are numbered in order of arrival
/// @param leader  the leader's state (see exercises/tutor/read_trials.h)
inline bool may_answer(std::uint64_t read, const Leading& leader) {
  return raft::has_majority(leader.confirmed, leader.voters);  // Is this enough?
}
