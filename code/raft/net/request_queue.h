#pragma once
/// @file
/// Carries requests from the application's threads to the replica's thread.

#include <expected>
#include <mutex>
#include <optional>
#include <vector>

#include "raft/core/move_only_function.h"
#include "raft/replica/pending_requests.h"

namespace raft::net {

/// Queued requests count toward the limits on pending requests, so those limits hold even while the
/// replica's thread is inside the state machine. Thread-safe.
class RequestQueue {
 public:
  using Callback = MoveOnlyFunction<void(Result)>;

  struct Item {
    /// A request that exceeds a limit is replaced by its error, which frees its bytes at once.
    std::expected<Request, Error> request;
    Callback done;
  };

  /// Returns whether the queue was empty. If it is closed, or has no room even for an error, `done`
  /// is called on this thread.
  bool push(Request request, Callback done);
  /// Moves the queued items into `items`, which must be empty.
  void take(std::vector<Item>& items);
  bool empty();
  /// The requests that were taken and have no result yet, and those that followers have forwarded.
  void set_pending(Usage pending);
  /// Rejects the queued requests and all later ones with this error.
  void close(const Error& error);

 private:
  std::mutex mutex_;
  std::vector<Item> items_;
  Usage queued_;  // without those that exceed a limit
  Usage pending_;
  std::optional<Error> closed_;
};

}  // namespace raft::net
