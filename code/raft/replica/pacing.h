#pragma once
/// @file
/// The limits on the time and the memory that a state machine's work may take.

#include <chrono>
#include <cstdint>
#include <functional>

namespace raft::net {

/// Only tests change the sizes.
struct Pacing {
  /// A monotonic clock. The default stands still, so calls seem to take no time.
  std::function<std::chrono::nanoseconds()> clock = [] { return std::chrono::nanoseconds(0); };
  /// One batch applies commands for this long, and then runs queries for as long.
  std::chrono::nanoseconds time_slice = std::chrono::milliseconds(5);
  /// A leader appends only as many commands as its state machine can apply in this time.
  std::chrono::nanoseconds max_queue_time = std::chrono::milliseconds(250);
  /// For committed entries that are not applied. A large state raises it (replica/backlog.h).
  std::uint64_t max_backlog_bytes = std::uint64_t{256} << 20;
  /// For applied entries that no snapshot covers. A large state raises it.
  std::uint64_t max_log_bytes = std::uint64_t{64} << 20;
  /// A snapshot is written and read in chunks of this size.
  std::uint64_t chunk_bytes = std::uint64_t{1} << 20;
};

}  // namespace raft::net
