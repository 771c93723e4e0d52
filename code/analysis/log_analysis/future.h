#pragma once
/// @file
/// Which entries every future leader will have, as textbooks ask it: the futures start from the
/// logs alone, with nothing in flight. in_flight.h drops that assumption.

#include <optional>
#include <vector>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

struct Safety {
  Log safe;  ///< the entries that no future leader can lack
  /// The entries that a majority stores. In a cluster of even size, more than these may be safe.
  Log on_majority;
  Run loss;  ///< terms that overwrite the first unsafe one of those, if there is one
};

/// @param logs  of a possible drawing
/// @param next_term  the first term of the future
Safety find_safe_entries(const std::vector<Log>& logs, Term next_term);

/// Terms that remove the last of the entries `lost` from every log. It must not be safe.
Run find_loss(const std::vector<Log>& logs, Term next_term, const Log& lost);

}  // namespace raft::log_analysis
