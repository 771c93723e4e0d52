#include "raft/replica/apply_pacer.h"

#include <algorithm>
#include <utility>

#include "raft/coordination/backlog.h"
#include "raft/node/log_bytes.h"

namespace raft::net {
namespace {

constexpr std::int64_t averaged_commands = 256;
constexpr std::uint64_t max_window = 8192;  // the next commands may be slower than the last ones

}  // namespace

void ApplyPacer::configure(Pacing pacing, const Log& log) {
  pacing_ = std::move(pacing);
  LogBytes size(log.start());
  size.extend_to(log.last_index(), log);
  replay_ = {.last = log.last_index(),
             .entries = log.last_index().value - log.start().value,
             .bytes = size.bytes()};
}

void ApplyPacer::begin_turn(bool slow_down) {
  slow_down_ = slow_down && !far_behind_;
  paused_ = slow_down_ && pacing_.clock() < paused_until_;
  interrupted_at_ = behind_ ? std::optional(now_) : std::nullopt;
  slice_start_.reset();
  applied_in_turn_ = 0;
  behind_ = false;
}

bool ApplyPacer::can_apply(const Entry& /*entry*/, const MachineAdapter& machine) {
  if (machine.failure()) return false;
  behind_ = paused_ || (slice_start_ && now_ - *slice_start_ >= pacing_.time_slice);
  return !behind_;
}

std::optional<std::string> ApplyPacer::apply(const Entry& entry, MachineAdapter& machine) {
  if (entry.kind != EntryKind::command) return std::nullopt;
  if (!slice_start_) slice_start_ = pacing_.clock();
  std::string result = machine.apply(entry.command.bytes());
  now_ = pacing_.clock();
  ++measured_commands_;
  ++applied_in_turn_;
  return result;
}

void ApplyPacer::end_turn(const Log& log, LogIndex applied, LogIndex committed) {
  // Queries, callbacks and I/O between two slices also delay the waiting commands.
  if (slice_start_) measured_time_ += now_ - interrupted_at_.value_or(*slice_start_);
  if (measured_commands_ > averaged_commands) {
    measured_time_ = measured_time_ * averaged_commands / measured_commands_;
    measured_commands_ = averaged_commands;
  }
  // Recent idle time counts as a pause, so a light load is not delayed.
  if (slice_start_ && slow_down_) {
    paused_until_ =
        std::max(paused_until_, now_ - pacing_.max_queue_time) + (now_ - *slice_start_) * 3 / 2;
  }
  const std::uint64_t threshold = (far_behind_ ? 1 : 2) * (commands_per_queue_time() + 1);
  far_behind_ = behind_ && committed.value - applied.value > threshold;
  if (!behind_ && applied >= replay_.last) replay_ = {};
  full_ =
      behind_ && coordination::backlog_exceeds(log, applied, committed, max_entries(), max_bytes());
  update_window(log.last_index().value - applied.value + applied_in_turn_);
}

// Fast commands under light load don't show that a burst will be fast. So, like TCP's, the window
// starts small, doubles with each round trip while it is in use, and shrinks when it is not.
void ApplyPacer::update_window(std::uint64_t unapplied) {
  if (const auto now = pacing_.clock(); now - period_start_ >= pacing_.max_queue_time) {
    window_ = std::clamp(2 * std::exchange(max_unapplied_, 0), initial_window, window_);
    period_start_ = now;
  }
  max_unapplied_ = std::max(max_unapplied_, unapplied);
  if (window_ < 2 * max_unapplied_) window_ = std::min(window_ + applied_in_turn_, max_window);
}

std::uint64_t ApplyPacer::room(std::uint64_t unapplied) const {
  // With two, the next command is replicated while one is applied.
  const std::uint64_t window = std::clamp<std::uint64_t>(commands_per_queue_time(), 2, window_);
  return full_ ? 0 : window - std::min(window, unapplied);
}

// Not their sum, or every restart would let a hopeless follower take more memory.
std::uint64_t ApplyPacer::max_bytes() const {
  return std::max(pacing_.max_backlog_bytes, replay_.bytes);
}

std::uint64_t ApplyPacer::commands_per_queue_time() const {
  if (measured_commands_ == 0) return initial_window;
  const auto average = std::max(measured_time_ / measured_commands_, std::chrono::nanoseconds(1));
  return static_cast<std::uint64_t>(pacing_.max_queue_time / average);
}

}  // namespace raft::net
