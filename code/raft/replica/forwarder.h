#pragma once
/// @file
/// Carries a request from a follower to the leader, and its response back. The rules for repeating
/// one are those of coordination/forwarding.h, which raftd uses too.

#include <cstddef>
#include <cstdint>
#include <optional>

#include "raft/coordination/duplicate_filter.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/pending_requests.h"
#include "raft/replica/replica_message.h"

namespace raft::net {

/// Not thread-safe.
class Forwarder {
 public:
  Forwarder(LocalReplica& replica, PendingRequests& pending)
      : replica_(replica), pending_(pending) {}

  // ---- On a follower

  /// What a request counts for while it is in flight. That includes its result, which the leader
  /// must keep until the connection takes it.
  std::size_t cost_of(const Request& request) const {
    return request.bytes.size() + expected_result_bytes_;
  }
  /// Sends the request's latest attempt, for the first time or again.
  void send(RequestId id, const PendingRequest& request);
  void receive(ReplicaId sender, const ResponseFrame& response);

  // ---- On the leader

  /// Returns where to respond, unless the attempt must be ignored.
  std::optional<Origin> accept(ReplicaId sender, const ForwardFrame& frame);

  /// Call it at the end of each turn.
  void poll();

 private:
  // Until results arrive, they may be large. So the number of requests in flight starts small.
  static constexpr std::size_t initial_result_bytes = std::size_t{128} << 10;

  Cause cause_of_rejection(const Request& request, const ResponseFrame& response) const;

  LocalReplica& replica_;
  PendingRequests& pending_;
  std::size_t expected_result_bytes_ = initial_result_bytes;
  std::uint64_t responded_at_ = 0;  // a tick
  Term led_term_;                   // the latest one in which this run was the leader
  coordination::DuplicateFilter<> duplicates_;
};

}  // namespace raft::net
