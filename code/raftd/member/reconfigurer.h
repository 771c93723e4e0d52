#pragma once
/// @file
/// Passes membership changes to the leader's queue (coordination/change_queue.h), and promotes new
/// members that have caught up.

#include <optional>

#include "raft/coordination/change_queue.h"
#include "raftd/member/core.h"

namespace raft::member {

/// Replies only to reject a change. The sender sees a success in its own log.
class Reconfigurer {
 public:
  Reconfigurer(Core& core, coordination::PeerProbe& probe, coordination::ChangeQueue& queue)
      : core_(core), probe_(probe), queue_(queue) {}

  void receive(const LeaderCall& call, ChangeMembers request);
  /// Call it once per heartbeat interval.
  void promote_learners();

 private:
  Core& core_;
  coordination::PeerProbe& probe_;
  coordination::ChangeQueue& queue_;
  std::optional<coordination::PeerProbe::Round> promotion_probe_;
};

}  // namespace raft::member
