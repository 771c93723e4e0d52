#pragma once
/// @file
/// The leader's side of add_member() and remove_member(). coordination/change_queue.h, which raftd
/// uses too, decides whether a change is safe.

#include <cstdint>
#include <optional>
#include <string>

#include "raft/coordination/change_queue.h"
#include "raft/replica/leadership.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/pending_requests.h"
#include "raft/replica/snapshot_taker.h"
#include "raft/replica/upgrades.h"

namespace raft::net {

/// Not thread-safe.
class MembershipChanges {
 public:
  MembershipChanges(LocalReplica& replica, PendingRequests& pending, Leadership& leadership,
                    SnapshotTaker& snapshots, const Upgrades& upgrades)
      : replica_(replica),
        pending_(pending),
        lagging_(leadership.lagging()),
        snapshots_(snapshots),
        upgrades_(upgrades),
        queue_(replica, leadership.probe(), leadership.successor()) {}

  /// Queues a request that is in flight.
  void add(RequestId id);
  /// Call it before the node sees a follower's reply.
  void note_reply(ReplicaId sender);
  /// Call it before the server proceeds.
  void poll();
  /// Finishes the request whose change has committed.
  void settle();

 private:
  class QueuedChange;
  struct StartedChange {
    RequestId id = 0;
    LogIndex previous_configuration = {};
    ReplicaId member = 0;
    std::optional<std::uint64_t> replied_at = {};  // a tick
  };

  void reject_outdated_replica();
  bool new_replica_responds() const;
  std::string describe_catch_up(const Request& request) const;

  LocalReplica& replica_;
  PendingRequests& pending_;
  const LaggingFollowers& lagging_;
  SnapshotTaker& snapshots_;
  const Upgrades& upgrades_;
  coordination::ChangeQueue queue_;
  std::optional<StartedChange> started_;  // the latest
};

}  // namespace raft::net
