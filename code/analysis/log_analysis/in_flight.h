#pragma once
/// @file
/// Which entries are safe although a drawing does not show the network: requests and votes of
/// earlier terms may still arrive, and a deposed leader may not know that it is one.

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

/// A change that the leader of an earlier term makes after the moment that the drawing shows.
struct DelayedChange {
  Term term = 0;
  Server leader = 0;
  Server server = 0;  ///< it receives a request; or it is the leader, which appends an entry
  Log log;            ///< its log afterward
};

struct DelayedLoss {
  Log lost;                            ///< the last of these entries is lost
  Run past;                            ///< ends in the drawn logs
  std::vector<DelayedChange> changes;  ///< at most one for each server
  Run future;
};

struct SafetyInFlight {
  Log safe;  ///< proven: every leader after the last term has these entries
  /// The earliest entry that is known to be lost only because of a delay. If the search could not
  /// decide, it is not the first entry after `safe`, or there is none.
  std::optional<DelayedLoss> loss;
};

/// Considers every run that ends in the drawing by `last_term`.
/// @param drawing  possible, and with every log given
/// @param safe_without_delays  the answer of find_safe_entries()
/// @param max_steps  bounds the search
SafetyInFlight find_safety_in_flight(const Drawing& drawing, Term last_term,
                                     const Log& safe_without_delays, std::uint64_t max_steps);

}  // namespace raft::log_analysis
