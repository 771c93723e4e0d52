#include "raft/replica/apply_pacer.h"

#include <algorithm>
#include <utility>

namespace raft::net {
namespace {

constexpr std::uint64_t averaged_commands = 256;
constexpr std::uint64_t max_window = 8192;  // the next commands may be slower than the last ones

}  // namespace

void ApplyPacer::measure(const Batch& batch, std::uint64_t unapplied) {
  // Queries, callbacks and I/O between two batches also delay the waiting commands.
  measured_time_ += batch.end - interrupted_at_.value_or(batch.start);
  measured_commands_ += batch.commands;
  if (measured_commands_ > averaged_commands) {
    measured_time_ = measured_time_ * averaged_commands / measured_commands_;
    measured_commands_ = averaged_commands;
  }
  interrupted_at_ = batch.left_entries ? std::optional(batch.end) : std::nullopt;

  // Recent idle time counts as a pause, so a light load is not delayed.
  if (slow_down_) {
    paused_until_ = std::max(paused_until_, batch.end - pacing_.max_queue_time) +
                    (batch.end - batch.start) * 3 / 2;
  }

  // Fast commands under light load don't show that a burst will be fast. So, like TCP's, the window
  // starts small, doubles with each round trip while it is in use, and shrinks when it is not.
  max_unapplied_ = std::max(max_unapplied_, unapplied);
  if (window_ < 2 * max_unapplied_) window_ = std::min(window_ + batch.commands, max_window);
}

void ApplyPacer::poll(bool slow_down, std::uint64_t unapplied) {
  const Time now = pacing_.clock();
  slow_down_ = slow_down;
  paused_ = slow_down && now < paused_until_;
  if (now - period_start_ >= pacing_.max_queue_time) {
    window_ = std::clamp(2 * std::exchange(max_unapplied_, 0), initial_window, window_);
    period_start_ = now;
  }
  max_unapplied_ = std::max(max_unapplied_, unapplied);
}

std::uint64_t ApplyPacer::commands_per_queue_time() const {
  if (measured_commands_ == 0) return initial_window;
  const Time average = std::max<Time>(measured_time_ / measured_commands_, Time(1));
  return static_cast<std::uint64_t>(pacing_.max_queue_time / average);
}

// With two, the next command is replicated while one is applied.
std::uint64_t ApplyPacer::window() const {
  return std::clamp<std::uint64_t>(commands_per_queue_time(), 2, window_);
}

}  // namespace raft::net
