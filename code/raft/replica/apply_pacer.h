#pragma once
/// @file
/// Measures how fast the state machine applies commands, and paces a leader by that.

#include <chrono>
#include <cstdint>
#include <optional>

#include "raft/replica/pacing.h"

namespace raft::net {

/// Not thread-safe.
class ApplyPacer {
 public:
  using Time = std::chrono::nanoseconds;

  /// A batch of entries that the state machine has applied.
  struct Batch {
    std::uint64_t commands = 0;
    Time start{0};
    Time end{0};
    bool left_entries = false;  ///< some that were ready before it began are still waiting
  };

  /// `pacing` must outlive this object.
  explicit ApplyPacer(const Pacing& pacing) : pacing_(pacing) {}

  /// @param unapplied  the entries in the log that were not applied before this batch
  void measure(const Batch& batch, std::uint64_t unapplied);
  /// The time until the next batch says nothing about the commands, as after a snapshot.
  void interrupt() { interrupted_at_.reset(); }
  /// Call it once per turn.
  /// @param slow_down  whether to leave the state machine idle for a third of the time
  void poll(bool slow_down, std::uint64_t unapplied);

  /// Whether no entry should be applied now, in order to slow down.
  bool paused() const { return paused_; }
  /// How many commands the state machine can apply in Pacing::max_queue_time.
  std::uint64_t commands_per_queue_time() const;
  /// How many entries a leader may have in its log that it has not applied.
  std::uint64_t window() const;

 private:
  static constexpr std::uint64_t initial_window = 16;

  const Pacing& pacing_;
  std::optional<Time> interrupted_at_;  // the end of the previous batch, if it left entries
  // Their ratio is a moving average of the time from one command to the next.
  Time measured_time_{0};
  std::uint64_t measured_commands_ = 0;

  bool slow_down_ = false;
  Time paused_until_{0};
  bool paused_ = false;

  std::uint64_t window_ = initial_window;
  std::uint64_t max_unapplied_ = 0;  // since period_start_
  Time period_start_{0};
};

}  // namespace raft::net
