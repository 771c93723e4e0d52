#pragma once
/// @file
/// Searches for a run of Raft that ends in a drawing's logs.

#include <cstdint>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

enum class Verdict { possible, impossible, undecided };

struct SearchResult {
  Verdict verdict = Verdict::undecided;
  Run run;  ///< if possible
};

struct SearchOptions {
  /// No server goes beyond this term. From the highest drawn term to max_last_term.
  Term last_term = 0;
  /// The number of states to try before the verdict is "undecided". It does not depend on time.
  std::uint64_t max_steps = 0;
  /// Every leader appends an entry, as one with a no-op does.
  bool no_ops = false;
};

/// Finds a run with as few leaders as it quickly can. The drawing must have none of the faults that
/// find_broken_property() reports.
SearchResult find_run(const Drawing& drawing, const SearchOptions& options);

}  // namespace raft::log_analysis
