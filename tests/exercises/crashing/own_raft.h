#pragma once
// An own Raft that crashes in its first step.

#include "mistakes.h"
#include "own_node.h"

class OwnRaft {
 public:
  OwnRaft(const raft::Setup& /*setup*/, const raft::Saved& /*saved*/) {}

  raft::Output step(const raft::Figure2Input& /*input*/) {
    result_ = make_mistake(3);  // caller
    return {};
  }

  [[nodiscard]] const raft::Figure2& state() const { return state_; }

 private:
  raft::Figure2 state_;
  int result_ = 0;
};
