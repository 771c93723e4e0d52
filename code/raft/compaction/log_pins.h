#pragma once
/// @file
/// A follower that receives a snapshot also needs the entries after it. If the leader discards them
/// first, the follower needs another snapshot, and this can repeat forever. So the follower *pins*
/// those entries, for as long as it makes progress.

#include <algorithm>
#include <cstdint>
#include <span>
#include <tuple>
#include <vector>

#include "raft/core/vocabulary.h"
#include "raft/replication/progress.h"

namespace raft {

/// One follower's claim on the leader's log.
struct LogPin {
  ServerId follower = {};
  LogIndex after = {};     ///< the follower needs the entries after this index
  std::uint32_t idle = 0;  ///< heartbeats since it last made progress

  auto fields() const { return std::tie(follower, after, idle); }
  friend bool operator==(const LogPin&, const LogPin&) = default;
};

/// The pins of all followers. Not thread-safe.
class LogPins {
 public:
  static constexpr std::uint32_t max_idle = 40;  ///< heartbeats

  std::span<const LogPin> all() const { return pins_; }
  bool held_by(ServerId follower) const {
    return std::ranges::find(pins_, follower, &LogPin::follower) != pins_.end();
  }

  /// Creates or renews the follower's pin.
  void pin(ServerId follower, LogIndex after) {
    release(follower);
    pins_.push_back({.follower = follower, .after = after});
  }
  void release(ServerId follower) {
    std::erase_if(pins_, [&](const LogPin& pin) { return pin.follower == follower; });
  }

  /// Moves each pin up to its follower's match index, which counts as progress.
  void advance(const Followers& followers) {
    for (LogPin& pin : pins_) {
      const Progress* progress = followers.find(pin.follower);
      if (progress == nullptr || progress->match_index() <= pin.after) continue;
      pin.after = progress->match_index();
      pin.idle = 0;
    }
  }

  /// Call once per heartbeat. Releases the pins of followers that have stopped making progress.
  void expire() {
    for (LogPin& pin : pins_) ++pin.idle;
    std::erase_if(pins_, [](const LogPin& pin) { return pin.idle > max_idle; });
  }

  auto fields() const { return std::tie(pins_); }
  friend bool operator==(const LogPins&, const LogPins&) = default;

 private:
  std::vector<LogPin> pins_;
};

}  // namespace raft
