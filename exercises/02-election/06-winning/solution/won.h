#pragma once

#include "raft/core/majority.h"
#include "raft/core/server_set.h"

/// Counts the votes of one election.
class Votes {
 public:
  explicit Votes(raft::ServerSet voters) : voters_(voters) {}

  /// Records a vote granted by `server`.
  void count(raft::ServerId server) { granted_.add(server); }
  /// Whether the candidate has a majority.
  bool won() const { return raft::has_majority(granted_, voters_); }

 private:
  raft::ServerSet voters_;
  raft::ServerSet granted_;
};
