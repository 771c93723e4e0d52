#pragma once
/// @file
/// A new leader has every committed entry, and does not know yet which of them are committed. Until
/// an entry of its own term is, its commit index may lie behind what its predecessor has answered.
/// Dissertation section 6.4, first step.

#include <tuple>

#include "raft/clients/reads.h"

namespace raft {

/// A leader answers no read before it has committed an entry of its own term.
struct CommitBeforeRead {
  using builds_on = After<Reads>;
  using objects_to = Questions<AnswerRead>;

  explicit CommitBeforeRead(const Setup&) {}

  bool allows(const AnswerRead&, const auto& node) const {
    return node.log.holds({node.term_and_vote.current_term, node.commit_index});
  }

  auto fields() const { return std::tuple<>(); }
  friend bool operator==(const CommitBeforeRead&, const CommitBeforeRead&) = default;
};

}  // namespace raft
