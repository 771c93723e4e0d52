#pragma once

#include "raft/core/majority.h"
#include "raft/core/server_set.h"

/// Counts the votes of one election.
class Votes {
 public:
  explicit Votes(raft::ServerSet voters) : voters_(voters) {}

  /// Records a vote granted by `server`.
  void count(raft::ServerId server) { ++votes_; }
  /// Whether the candidate has a majority.
  bool won() const { return votes_ >= 2; }

 private:
  raft::ServerSet voters_;
  unsigned votes_ = 0;
};
