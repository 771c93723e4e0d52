#include "net/apply_pacer.h"

#include <algorithm>

namespace raft::net {
namespace {

constexpr std::int64_t averaged_commands = 256;
constexpr std::uint64_t initial_window = 16;  // until the first command has been timed

}  // namespace

void ApplyPacer::begin_turn() {
  slice_start_.reset();
  behind_ = false;
}

bool ApplyPacer::can_apply(const Entry& /*entry*/, const MachineAdapter& /*machine*/) {
  behind_ = slice_start_ && now_ - *slice_start_ >= pacing_.time_slice;
  return !behind_;
}

std::optional<std::string> ApplyPacer::apply(const Entry& entry, MachineAdapter& machine) {
  if (entry.kind != EntryKind::command) return std::nullopt;
  if (!slice_start_) slice_start_ = pacing_.clock();
  std::string result = machine.apply(entry.command.bytes());
  now_ = pacing_.clock();
  ++measured_commands_;
  return result;
}

void ApplyPacer::end_turn(const Log& log, LogIndex applied, LogIndex committed) {
  if (slice_start_) measured_time_ += now_ - *slice_start_;
  if (measured_commands_ > averaged_commands) {
    measured_time_ = measured_time_ * averaged_commands / measured_commands_;
    measured_commands_ = averaged_commands;
  }

  // A snapshot from the leader may have replaced the entries that were counted.
  if (!behind_ || backlog_.after() < log.start()) backlog_ = LogBytes(applied);
  full_ = false;
  if (!behind_) return;
  backlog_.extend_to(committed, log);
  backlog_.shrink_to(applied, log);
  full_ = committed.value - applied.value >= pacing_.max_backlog_entries ||
          backlog_.bytes() >= pacing_.max_backlog_bytes;
}

std::uint64_t ApplyPacer::room(std::uint64_t unapplied) const {
  if (full_) return 0;
  std::uint64_t window = initial_window;
  if (measured_commands_ > 0) {
    const auto average = std::max(measured_time_ / measured_commands_, std::chrono::nanoseconds(1));
    // With two, the next command is replicated while one is applied.
    window =
        std::max<std::uint64_t>(2, static_cast<std::uint64_t>(pacing_.max_queue_time / average));
  }
  return window - std::min(window, unapplied);
}

}  // namespace raft::net
