#pragma once
/// @file
/// Delays an AppendEntries request that only announces a new commit index.
///
/// A busy leader's next entries announce that index too. So the delay usually saves each follower a
/// request and a reply for every commit. A follower's read is not delayed, because any other
/// message to that follower releases the notice.

#include <map>
#include <utility>
#include <variant>
#include <vector>

#include "raft/node/raft.h"

namespace raft::net {

/// Holds at most one notice for each follower. Not thread-safe.
class CommitNotices {
 public:
  /// Returns the messages to send now, out of `messages` and the notices that were held.
  /// @param release  whether to hold none, which the owner must ask for after each tick
  std::vector<Message> filter(std::vector<Message> messages, const Raft& node, bool release) {
    std::vector<Message> due;
    for (Message& message : messages) {
      const auto* const request = std::get_if<AppendEntries>(&message.body);
      auto earlier = held_.extract(message.to);
      if (earlier && request == nullptr) due.push_back(std::move(earlier.mapped()));
      const bool is_notice = request != nullptr && request->entries.empty() &&
                             request->prev_log.index == node.match_index(message.to);
      if (is_notice && !release) {
        held_.emplace(message.to, std::move(message));
      } else {
        due.push_back(std::move(message));
      }
    }
    if (release) {
      for (auto& [follower, notice] : std::exchange(held_, {})) due.push_back(std::move(notice));
    }
    return due;
  }

 private:
  std::map<ServerId, Message> held_;
};

}  // namespace raft::net
