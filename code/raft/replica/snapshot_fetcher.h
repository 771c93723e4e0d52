#pragma once
/// @file
/// Lets a follower whose state machine is slow skip its backlog.
///
/// Raft sends a snapshot only to a follower that lacks entries. This one has them all, and must go
/// on storing new ones. So it asks its leader for the snapshot, one chunk at a time, and stores it
/// as if it had taken it itself. That compacts its log, and its state machine restores the file
/// when it is free. The snapshot has only entries that the follower has committed, so Raft's rules
/// are not involved.

#include <cstdint>
#include <optional>

#include "raft/core/snapshot.h"
#include "raft/node/messages.h"
#include "raft/replica/backlog.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/replica_message.h"
#include "raft/replica/snapshot_taker.h"

namespace raft::net {

/// Not thread-safe.
class SnapshotFetcher {
 public:
  SnapshotFetcher(LocalReplica& replica, const Backlog& backlog, SnapshotTaker& taker)
      : replica_(replica), backlog_(backlog), taker_(taker) {}

  /// Call it before the server proceeds.
  void poll();
  /// Returns whether the chunk was one that this follower had asked for.
  bool receive(const InstallSnapshot& chunk);
  void receive(const SnapshotOffer& offer);
  /// Whether the follower must commit more entries before it can use its leader's snapshot. It must
  /// store those even if its backlog is full, or it could never make room.
  bool needs_entries() const { return replica_.commit_index() < offered_; }
  /// The leader's side.
  void serve(ReplicaId follower, const SnapshotRequest& request);

 private:
  struct Transfer {
    Snapshot snapshot;
    std::uint64_t received = 0;
    std::uint32_t checksum = 0;
  };

  bool begin(const Snapshot& snapshot);
  void finish(const Transfer& transfer);
  void cancel();
  void ask();

  LocalReplica& replica_;
  const Backlog& backlog_;
  SnapshotTaker& taker_;
  std::optional<Transfer> transfer_;
  std::optional<std::uint64_t> asked_at_;  // the tick of the request that has no reply yet
  LogIndex offered_;
};

}  // namespace raft::net
