#pragma once
/// @file
/// Waits in a lock's or an election's queue (member/queue.h) on behalf of a client.

#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "raft/core/move_only_function.h"
#include "raftd/member/member.h"
#include "raftd/member/queue.h"

namespace raft::member {

/// The end of a wait.
struct LockResult {
  Header header = {};
  Place place = {};  ///< with the lease that was used
  /// The creation revision of the client's key, which serves as a fencing token. It is 0 if the
  /// key was deleted during the wait, usually because the lease expired.
  store::Revision revision = 0;
};

/// A client of the member, on the member's thread. It keeps itself alive until it has finished.
class LockWaiter : public std::enable_shared_from_this<LockWaiter> {
 public:
  /// Called exactly once, from Member::deliver().
  using Done = MoveOnlyFunction<void(std::expected<LockResult, store::Error>)>;

  /// @param place  if it has no lease, it gets one of 60 seconds, as in etcd
  static std::shared_ptr<LockWaiter> start(Member& member, Place place, RequestContext context,
                                           Done done);
  /// Leaves the queue and finishes with `canceled`, unless it has already finished.
  void cancel();
  /// Leaves the queue and finishes with `stopped`, unless it gets the lock without waiting.
  void stop_waiting();

 private:
  using Step = MoveOnlyFunction<void(const Header&, const store::Response&)>;

  LockWaiter(Member& member, Place place, RequestContext context, Done done);

  void request(Request request, RequestContext context, Step then);
  void enqueue();
  void check();
  void wait_for(const std::string& predecessor, store::Revision after);
  void stop_watching();
  void leave(store::Error error);

  Member& member_;
  Place place_;
  RequestContext context_;
  Done done_;
  store::Revision created_ = 0;
  std::optional<store::StreamId> stream_;
  bool canceled_ = false;
  bool may_wait_ = true;
};

}  // namespace raft::member
