#pragma once
/// @file
/// What one connection may take of a member that answers reads. Whoever asks for a mebibyte a
/// thousand times, and reads none of it, would otherwise keep the member's thread busy for seconds,
/// in which it is no leader, and fill its memory.

#include <algorithm>
#include <cstddef>
#include <list>
#include <map>
#include <string>
#include <utility>

#include "raftd/base/tasks.h"

namespace raft::service {

/// Belongs to the member's thread.
class FairShares {
 public:
  /// Asks now, or when enough of what this connection has asked for was answered, and taken.
  void ask(const std::string& connection, Task task) {
    const auto place = shares_.try_emplace(connection).first;
    place->second.waiting.push_back(std::move(task));
    go_on(place);
  }
  /// @param bytes  that its client has still to take; 0: next to nothing
  void answered(const std::string& connection, std::size_t bytes) {
    const auto place = shares_.find(connection);
    Share& share = place->second;
    --share.asked;
    share.most_asked = bytes > 0 ? few : std::min(share.most_asked + 1, many);
    share.bytes += bytes;
    bytes_ += bytes;
    go_on(place);
  }
  void taken(const std::string& connection, std::size_t bytes) {
    const auto place = shares_.find(connection);
    place->second.bytes -= bytes;
    bytes_ -= bytes;
    go_on(place);
  }

 private:
  // At once. How large an answer is shows when it is there, and large ones take long.
  static constexpr std::size_t few = 4;
  static constexpr std::size_t many = 1000;
  static constexpr std::size_t most_bytes = std::size_t{256} << 20;  // of all connections

  struct Share {
    std::size_t asked = 0;  // and not answered
    std::size_t most_asked = few;
    std::size_t bytes = 0;  // and not taken
    std::list<Task> waiting = {};
    bool goes_on = false;  // now: a task may be answered at once
  };
  using Shares = std::map<std::string, Share>;

  // The more is not taken by anybody, the less of it may be one connection's. Who has taken
  // everything is always heard.
  bool may_ask(const Share& share) const {
    const std::size_t left = most_bytes - std::min(bytes_, most_bytes);
    return share.asked < share.most_asked && (share.bytes == 0 || share.bytes < left / 64);
  }
  void go_on(Shares::iterator place) {
    Share& share = place->second;
    if (std::exchange(share.goes_on, true)) return;
    while (!share.waiting.empty() && may_ask(share)) {
      const Task next = std::move(share.waiting.front());
      share.waiting.pop_front();
      ++share.asked;
      next();
    }
    share.goes_on = false;
    if (share.asked == 0 && share.bytes == 0) shares_.erase(place);
  }

  Shares shares_;
  std::size_t bytes_ = 0;  // of all
};

}  // namespace raft::service
