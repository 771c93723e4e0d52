#pragma once
/// @file
/// The leader's side of Replica::transfer_leadership(). The leader starts the transfer, and lets
/// the request be retried. So it is the new leader that reports the success.

#include <cstdint>
#include <optional>

#include "raft/coordination/successor_search.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/pending_requests.h"
#include "raft/replica/progress_tracker.h"

namespace raft::net {

/// Not thread-safe.
class Transfers {
 public:
  Transfers(LocalReplica& replica, PendingRequests& pending, const ProgressTracker& progress,
            coordination::SuccessorSearch& successor)
      : replica_(replica), pending_(pending), progress_(progress), successor_(successor) {}

  /// Finishes a request that is in flight at this leader, or lets it be retried.
  void serve(RequestId id);

 private:
  struct Started {
    Term term = {};
    ReplicaId member = 0;  // of the request
    std::uint64_t tick = 0;
  };

  std::optional<Error> check(const Request& request) const;

  LocalReplica& replica_;
  PendingRequests& pending_;
  const ProgressTracker& progress_;
  coordination::SuccessorSearch& successor_;
  Started started_;  // the latest
};

}  // namespace raft::net
