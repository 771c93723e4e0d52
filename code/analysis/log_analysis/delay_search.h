#pragma once
/// @file
/// Searches for a run that passes through a drawing, and then loses an entry because of a delay.

#include <cstdint>
#include <optional>

#include "analysis/log_analysis/drawing.h"
#include "analysis/log_analysis/in_flight.h"

namespace raft::log_analysis {

/// One bit for each server.
using ServerSet = unsigned;

inline bool has_server(ServerSet set, Server server) { return (set >> server & 1) != 0; }

struct DelayQuestion {
  const Drawing& drawing;
  Term last_term = 0;
  Log entries;  ///< can the last of these be lost?
  /// The first term after theirs whose leader may have lacked them.
  Term first_rival_term = 0;
  /// Elections before this term are not checked. That admits more runs, in far fewer states.
  Term first_checked_term = 0;
  ServerSet lagging = 0;  ///< the servers that may not have reached the latest leader's term
};

/// True if no run loses the entry. Both functions count down `steps_left`, and give up at 0.
bool rules_out_loss(const DelayQuestion& question, std::uint64_t& steps_left);

/// A real run that loses the entry. It tries only those that are simple to tell.
std::optional<DelayedLoss> find_delayed_loss(const DelayQuestion& question,
                                             std::uint64_t& steps_left);

}  // namespace raft::log_analysis
