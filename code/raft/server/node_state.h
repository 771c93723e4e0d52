#pragma once
/// @file
/// What a server looks up in its node. A node that stands behind an interface has functions of
/// these names of its own.

#include "raft/core/log.h"
#include "raft/core/roster.h"
#include "raft/node/effects.h"

namespace raft {

const Log& log_of(const auto& node) { return node.log; }
const TermAndVote& term_and_vote_of(const auto& node) { return node.term_and_vote; }
/// Who sits there, as far as the node's log says; nobody has a number where members never change.
MemberId holder_of([[maybe_unused]] ServerId seat, const auto& node) {
  if constexpr (requires { node.roster(); }) {
    return node.roster().holder(seat);
  } else {
    return {};
  }
}

}  // namespace raft
