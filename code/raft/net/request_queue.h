#pragma once
/// @file
/// Carries calls from the application's threads to the replica. It has a lock of its own, so a
/// caller never waits for a turn.

#include <mutex>
#include <optional>
#include <vector>

#include "raft/replica/pending_requests.h"
#include "raft/replica/replica_core.h"

namespace raft::net {

/// Queued calls count toward the limits on pending requests. Thread-safe.
class RequestQueue {
 public:
  /// Returns whether the queue was empty. A rejection is normally queued too, so that a callback
  /// which retries does not call itself. But `done` is called on this thread if the call is
  /// blocking, the queue is closed, or there is no room even for an error.
  bool push(Request request, Callback done, bool blocking);
  /// Moves the queued calls into `calls`, which must be empty.
  void take(std::vector<Call>& calls);
  bool empty();
  /// What ReplicaCore::pending() returns.
  void set_pending(Usage pending);
  /// Rejects all later calls with this error.
  void close(const Error& error);

 private:
  std::mutex mutex_;
  std::vector<Call> calls_;
  Usage queued_;
  Usage pending_;
  std::optional<Error> closed_;
};

}  // namespace raft::net
