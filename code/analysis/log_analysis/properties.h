#pragma once
/// @file
/// The properties that any logs must have, whichever elections took place.

#include <optional>

#include "analysis/log_analysis/drawing.h"
#include "analysis/log_analysis/wording.h"

namespace raft::log_analysis {

/// Looks for a hole, a falling term, a violation of Log Matching, and a term whose entries start at
/// two indexes, in that order.
std::optional<Reason> find_broken_property(const Drawing& drawing);

}  // namespace raft::log_analysis
