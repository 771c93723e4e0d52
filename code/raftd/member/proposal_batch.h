#pragma once
/// @file
/// The commands that reach the leader in one turn. They share one disk write and one message to
/// each follower.

#include <utility>
#include <vector>

#include "raftd/member/core.h"

namespace raft::member {

/// Appends each command in the term of its call, or rejects it.
class ProposalBatch {
 public:
  explicit ProposalBatch(Core& core) : core_(core) {}

  /// This member must lead in the call's term.
  void add(const LeaderCall& call, Command command) {
    if (!calls_.empty() && calls_.front().term != call.term) flush();
    calls_.push_back(call);
    commands_.push_back(std::move(command));
  }

  void flush() {
    if (calls_.empty()) return;
    const auto refusal = calls_.front().term == core_.raft.term() ? core_.raft.propose(commands_)
                                                                  : Refusal::not_leader;
    if (refusal) {
      const bool overloaded = refusal == Refusal::too_much_uncommitted;
      const auto error = overloaded ? store::Error::too_many_requests : store::Error::not_leader;
      for (const LeaderCall& call : calls_) core_.reject(call, error);
    }
    calls_.clear();
    commands_.clear();
  }

  bool empty() const { return calls_.empty(); }

 private:
  Core& core_;
  std::vector<LeaderCall> calls_;
  std::vector<Command> commands_;
};

}  // namespace raft::member
