#pragma once
/// @file
/// An onlooker: whoever watches a server (server/old_server.h) from inside, and decides nothing.

#include <cstdint>
#include <optional>
#include <string>

#include "raft/core/log.h"

namespace raft {

/// Hears of a server at work what its outputs do not say, for a trace. This one does not listen.
struct NoOnlooker {
  /// A message was for another member, or from one whose seat has a later holder.
  void turned_away() {}
  /// The node is about to take a step, or to be restored.
  void step_begins(auto&) {}
  /// It has, and asks for these effects. They are kept secret until the save of this number, and
  /// those before it, are durable.
  void step_ended(const auto&, const auto&, std::uint64_t) {}
  /// The entry at this place was executed. Of an entry that is no command there is no result.
  void executed(LogIndex, const Entry&, const std::optional<std::string>&) {}
};

}  // namespace raft
