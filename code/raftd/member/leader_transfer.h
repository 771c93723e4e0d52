#pragma once
/// @file
/// Transfers the leadership to the member that a client names.

#include <cstdint>
#include <vector>

#include "raftd/member/cluster.h"
#include "raftd/member/core.h"
#include "raftd/member/pending_requests.h"

namespace raft::member {

/// Raft pauses writes during a transfer, and abandons it after an election timeout.
class LeaderTransfer {
 public:
  LeaderTransfer(Core& core, const Cluster& cluster, PendingRequests& pending)
      : core_(core), cluster_(cluster), pending_(pending) {}

  /// Serves a MoveLeaderRequest, which completes when the target is known to lead.
  void move_leader(PendingRequest& request, std::uint64_t target);
  /// Call it once per turn.
  void poll();

 private:
  struct Move {
    RequestId request = 0;
    std::uint64_t target = 0;
    bool started = false;
  };

  bool advance(Move& move);

  Core& core_;
  const Cluster& cluster_;
  PendingRequests& pending_;
  std::vector<Move> moves_;
};

}  // namespace raft::member
