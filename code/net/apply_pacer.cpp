#include "net/apply_pacer.h"

#include <algorithm>

#include "coordination/backlog.h"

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
  full_ =
      behind_ && coordination::backlog_exceeds(log, applied, committed, pacing_.max_backlog_entries,
                                               pacing_.max_backlog_bytes);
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
