#pragma once
/// @file
/// What a leader has sent to one follower, and what of it has not been answered yet.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

#include "core/vocabulary.h"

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

  /// The follower holds the leader's log up to `match`.
  void confirmed(LogIndex match) {
    const auto rest = std::ranges::find_if(under_way_, [&](LogIndex last) { return last > match; });
    if (rest == under_way_.begin()) return;
    under_way_.erase(under_way_.begin(), rest);
    silent_ = 0;
  }

  /// A heartbeat is due. Whether what is under way must be taken for lost: none of it was confirmed
  /// since the heartbeat before the last.
  bool lost() {
    silent_ = under_way_.empty() ? 0 : silent_ + 1;
    return silent_ >= most_silent;
  }

  void clear() {
    under_way_.clear();
    told_commit_ = {};
    silent_ = 0;
  }

  auto fields() const { return std::tie(to_, under_way_, told_commit_, silent_); }
  friend bool operator==(const Window&, const Window&) = default;

 private:
  ServerId to_;
  std::vector<LogIndex> under_way_;  // ascending
  LogIndex told_commit_;
  unsigned silent_ = 0;
};

}  // namespace raft
