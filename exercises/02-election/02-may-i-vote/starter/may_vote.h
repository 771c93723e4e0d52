#pragma once

#include "raft/node/effects.h"

/// Whether a server with this term and vote may grant its vote to `candidate`.
inline bool may_vote(const raft::TermAndVote& mine, raft::ServerId candidate) {
  return true;
}
