#pragma once
/// @file
/// Detects clients that flood gRPC with calls that never reach a service.
///
/// HTTP/2 limits the open streams of a connection, but a canceled stream no longer counts, although
/// the server still has work to do for it. A client that cancels every call at once therefore has
/// no limit (*rapid reset*, CVE-2023-44487). Admission control bounds the calls that reach a
/// service, and canceling those is normal. This class bounds the others.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "raftd/base/tasks.h"

namespace raft::service {

/// One sample of the calls on one connection.
struct CallCounts {
  // Counted by gRPC since the connection was opened.
  std::int64_t begun = 0;
  std::int64_t answered = 0;  ///< including those that ended with an error
  std::int64_t cancelled = 0;
  // Counted by `ClientCalls`.
  std::int64_t in_service = 0;           ///< now
  std::int64_t canceled_in_service = 0;  ///< since the previous sample
};
/// Keyed by gRPC's name for the connection, such as "ipv4:10.0.0.7:41234".
using CallsOfConnections = std::map<std::string, CallCounts>;

/// Not thread-safe.
class Cancellations {
 public:
  /// Calls canceled before they reach a service, per client address over all its connections.
  static constexpr std::int64_t max_resets_per_second = 1000;
  static constexpr std::int64_t max_reset_burst = 5000;
  /// Calls that have begun and not reached a service, over all connections.
  static constexpr std::int64_t max_backlog = 25'000;

  /// The connections to close. Each is reported once.
  struct Offenders {
    std::vector<std::string> resetting;   ///< their address exceeds the reset rate
    std::vector<std::string> backlogged;  ///< they have the largest shares of a full backlog
  };

  /// Takes a sample of all open connections. O(n log n).
  Offenders check(const CallsOfConnections& sample, Clock::time_point now);

 private:
  struct History {
    std::int64_t canceled_in_service = 0;
    std::int64_t resets = 0;  // already charged to the address
    bool reported = false;
  };

  void leak(Clock::time_point now);
  std::vector<std::string> find_resetting(const CallsOfConnections& sample);
  std::vector<std::string> find_backlogged(const CallsOfConnections& sample);

  std::map<std::string, History> connections_;
  std::map<std::string, std::int64_t> buckets_;  // a leaky bucket of resets per address
  Clock::time_point leaked_at_ = {};
};

}  // namespace raft::service
