#pragma once
/// @file
/// What a leader has sent to one follower, and what of it has not been answered yet.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/core/vocabulary.h"

namespace raft {

/// The messages with entries that are under way to one follower, by the last index of each.
class Window {
 public:
  static constexpr unsigned most_silent = 2;  ///< heartbeats

  explicit Window(ServerId to) : to_(to) {}

  ServerId to() const { return to_; }
  std::size_t size() const { return under_way_.size(); }
  /// The follower commits up to here when all has arrived.
  LogIndex told_commit() const { return told_commit_; }

  void sent(LogIndex last) { under_way_.push_back(last); }
  void told(LogIndex commit) { told_commit_ = std::max(told_commit_, commit); }
  /// The follower has reads that wait until it has committed this index.
  LogIndex read_index() const { return read_index_; }
  void reads_at(LogIndex index) { read_index_ = index; }

  /// The follower holds the leader's log up to `match`.
  void confirmed(LogIndex match) {
    const auto rest = std::ranges::find_if(under_way_, [&](LogIndex last) { return last > match; });
    if (rest == under_way_.begin()) return;
    under_way_.erase(under_way_.begin(), rest);
    silent_ = 0;
  }

  /// Call once per heartbeat. Returns `overdue()`.
  bool lost() {
    silent_ = under_way_.empty() ? 0 : std::min(silent_ + 1, most_silent);
    return overdue();
  }
  /// Whether the entries in flight may be lost: none was acknowledged for two heartbeats.
  bool overdue() const { return silent_ >= most_silent; }

  /// Records a probe for the entries from `first` on. Returns true if it repeats the last probe.
  bool repeats_probe(LogIndex first) { return std::exchange(probed_, first) == first; }
  void probing_ended() { probed_ = {}; }

  void clear() {
    under_way_.clear();
    told_commit_ = {};
    silent_ = 0;
  }

  auto fields() const {
    return std::tie(to_, under_way_, told_commit_, silent_, probed_, read_index_);
  }
  friend bool operator==(const Window&, const Window&) = default;

 private:
  ServerId to_;
  std::vector<LogIndex> under_way_;  // ascending
  LogIndex told_commit_;
  unsigned silent_ = 0;
  LogIndex probed_;  // 0 unless the leader is probing
  LogIndex read_index_;
};

}  // namespace raft
