#pragma once
/// @file
/// Keeps a slow state machine from blocking a replica's thread or filling its memory.

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "raft/core/log.h"
#include "raft/replica/machine_adapter.h"
#include "raft/server/old_onlooker.h"

namespace raft::net {

/// The limits on the time and the memory that a state machine's work may take.
struct Pacing {
  /// A monotonic clock. The default stands still, so calls seem to take no time.
  std::function<std::chrono::nanoseconds()> clock = [] { return std::chrono::nanoseconds(0); };
  /// A turn applies commands for this long, and then runs queries for as long.
  std::chrono::nanoseconds time_slice = std::chrono::milliseconds(5);
  /// A leader appends only as many commands as its state machine can apply in this time.
  std::chrono::nanoseconds max_queue_time = std::chrono::milliseconds(250);
  /// A replica accepts no entries while more than this many are committed and not applied.
  std::uint64_t max_backlog_entries = 65'536;
  /// The same limit in bytes.
  std::uint64_t max_backlog_bytes = std::uint64_t{256} << 20;
};

/// The Server's hook for applying entries (server/apply_hook.h). Not thread-safe.
class ApplyPacer : public NoOnlooker {
 public:
  /// @param log  as it was read from the disk
  void configure(Pacing pacing, const Log& log);

  /// Call this before each Server::proceed().
  /// @param slow_down  whether to leave the state machine idle for a third of the time
  void begin_turn(bool slow_down);
  /// Call this after it.
  void end_turn(const Log& log, LogIndex applied, LogIndex committed);

  /// False once the turn's time slice is used up, during a pause, and after the machine has failed.
  bool can_apply(const Entry& entry, const MachineAdapter& machine);
  std::optional<std::string> apply(const Entry& entry, MachineAdapter& machine);

  /// Whether the last turn left entries that it could have applied.
  bool behind() const { return behind_; }
  /// Whether it left them in order to slow down.
  bool paused() const { return paused_; }
  /// True from when those entries need twice `max_queue_time`, until they need less than that time.
  bool far_behind() const { return far_behind_; }
  /// Whether the committed entries that wait to be applied exceed a limit on memory. Their bytes
  /// are counted only once per turn.
  bool full(std::uint64_t waiting) const { return full_ || (behind_ && waiting > max_entries()); }
  /// How many commands a leader may append after this many entries that it has not applied.
  std::uint64_t room(std::uint64_t unapplied) const;

 private:
  static constexpr std::uint64_t initial_window = 16;

  // The log that a replica starts with. It is in memory already, so it raises the limits until the
  // replica has caught up. Otherwise the replica would acknowledge nothing during a long replay.
  struct Replay {
    LogIndex last;
    std::uint64_t entries = 0;
    std::uint64_t bytes = 0;
  };

  std::uint64_t max_entries() const { return pacing_.max_backlog_entries + replay_.entries; }
  std::uint64_t max_bytes() const;
  std::uint64_t commands_per_queue_time() const;
  void update_window(std::uint64_t unapplied);

  Pacing pacing_;
  Replay replay_;
  std::optional<std::chrono::nanoseconds> slice_start_;
  std::chrono::nanoseconds now_{0};                         // after the latest command
  std::optional<std::chrono::nanoseconds> interrupted_at_;  // if the previous turn left entries
  bool slow_down_ = false;
  std::chrono::nanoseconds paused_until_{0};
  bool paused_ = false;
  bool behind_ = false;
  bool far_behind_ = false;
  bool full_ = false;

  // Their ratio is a moving average of the time from one command to the next.
  std::chrono::nanoseconds measured_time_{0};
  std::int64_t measured_commands_ = 0;

  std::uint64_t applied_in_turn_ = 0;
  std::uint64_t window_ = initial_window;
  std::uint64_t max_unapplied_ = 0;  // since period_start_
  std::chrono::nanoseconds period_start_{0};
};

}  // namespace raft::net
