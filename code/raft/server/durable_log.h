#pragma once
/// @file
/// Tracks how much of a node's state has reached the disk, for a server that keeps working during a
/// sync. Saves are identified by their numbers from the write-ahead log.

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <tuple>
#include <utility>

#include "raft/core/log.h"
#include "raft/core/vocabulary.h"

namespace raft {

/// The durable end of the log, and the save that contains the current term. Not thread-safe.
class DurableLog {
 public:
  /// @param recovered  the end of the log that was read from the disk at startup
  explicit DurableLog(LogPosition recovered = {}) : last_(recovered) {}

  /// Records the effects of a step. They are durable when the save numbered `save` is.
  void step_ended(const auto& effects, std::uint64_t save, const Log& log) {
    if (effects.save.term_and_vote) term_save_ = save;
    if (effects.save.log_from) pending_.emplace_back(save, log.last());
    committed_ = std::max(committed_, effects.apply.up_to);
  }

  /// All saves up to `save` are durable.
  void synced(std::uint64_t save) {
    while (!pending_.empty() && pending_.front().first <= save) {
      last_ = pending_.front().second;
      news_ = true;
      pending_.pop_front();
    }
  }

  /// Whether the current term and vote are durable if all saves up to `save` are.
  bool has_term(std::uint64_t save) const { return term_save_ <= save; }

  /// The durable end of the log, if it has moved since the last call.
  std::optional<LogPosition> take_news() {
    return std::exchange(news_, false) ? std::optional(last_) : std::nullopt;
  }

  /// An index up to which `log` is both committed and durable. It is 0 while the durable end of the
  /// log is an entry that has since been overwritten.
  LogIndex committed(const Log& log) const {
    return log.holds(last_) ? std::min(committed_, last_.index) : LogIndex{};
  }

  auto fields() const { return std::tie(term_save_, pending_, last_, news_, committed_); }

 private:
  std::uint64_t term_save_ = 0;
  std::deque<std::pair<std::uint64_t, LogPosition>> pending_;  // where each save ends the log
  LogPosition last_;
  bool news_ = false;
  LogIndex committed_;
};

}  // namespace raft
