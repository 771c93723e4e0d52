#pragma once
/// @file
/// Notes how far the leader and the followers are, for ReplicaStatus.

#include <cstdint>
#include <map>
#include <optional>

#include "raft/net/replica_types.h"
#include "raft/node/any_message.h"
#include "raft/replica/local_replica.h"

namespace raft::net {

/// Not thread-safe.
class ProgressTracker {
 public:
  explicit ProgressTracker(const LocalReplica& replica) : replica_(replica) {}

  /// Call it before anything changes the message.
  void receive(ReplicaId sender, const Message& message);
  /// Call it at the end of each turn.
  void poll();
  /// Whether this leader has had no reply from a follower for an election timeout.
  bool is_silent(ReplicaId follower) const;
  /// Sets the indexes, `entries_behind` and `followers`.
  void describe(ReplicaStatus& status) const;

 private:
  struct LeaderCommit {
    Term term = {};
    LogIndex index = {};

    friend auto operator<=>(const LeaderCommit&, const LeaderCommit&) = default;
  };

  std::optional<std::uint64_t> entries_behind() const;

  const LocalReplica& replica_;
  LeaderCommit leader_commit_;                     // the highest that a leader has sent
  std::map<ReplicaId, std::uint64_t> replied_at_;  // a tick; empty unless this replica leads
};

}  // namespace raft::net
