#pragma once
/// @file
/// Repairs a drawing in which an election is blocked.

#include <optional>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

/// A drawing with few changes that is possible by its own highest term, and still has entries of
/// `term`. Nothing if a short search finds none.
std::optional<Drawing> find_nearby_drawing(const Drawing& drawing, Term term);

}  // namespace raft::log_analysis
