#pragma once

#include "raft/core/majority.h"
#include "read_trials.h"

/// Whether the leader may serve this read now, with its commit index as the read index.
/// @param read    the read's number; reads are numbered in order of arrival
/// @param leader  the leader's state (see exercises/tutor/read_trials.h)
inline bool may_answer(std::uint64_t read, const Leading& leader) {
  const bool knows_what_is_committed =
      leader.log.term_at(leader.commit_index) == leader.current_term;
  const bool still_leads =
      read <= leader.newest_read && raft::has_majority(leader.confirmed, leader.voters);
  return knows_what_is_committed && still_leads;
}
