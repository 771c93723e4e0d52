#pragma once
/// @file
/// What gRPC has counted of a server's calls (its *channelz*). No service hears of a call that was
/// cancelled at once, so this is the only place where one shows.

#include <cstdint>
#include <optional>

#include "raftd/listener/cancellations.h"

namespace raft::service {

/// Not for use from two threads at once.
class CallStatistics {
 public:
  /// Of the server that was started last.
  CallStatistics();

  /// Nothing, and O(1), while nearly all calls since the last time have succeeded. Otherwise
  /// O(connections).
  std::optional<CallsOfConnections> news();
  /// The calls over the network from their first frame to their last. O(connections).
  std::int64_t open_calls() const;

 private:
  CallsOfConnections sample() const;

  std::int64_t server_ = 0;
  std::int64_t without_success_ = 0;  // the fewest since the last news
};

}  // namespace raft::service
