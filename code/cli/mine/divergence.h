#pragma once
/// @file
/// Finds the step at which two runs of one script diverge.

#include <cstddef>
#include <optional>

#include "cli/files/diagnosis.h"
#include "cli/mine/step_comparison.h"

namespace raft::mine {

/// A step that differs. If the inputs do, one run may have ended before this position.
struct Divergence {
  FirstDifference::Kind kind = FirstDifference::Kind::behavior;
  std::size_t position = 0;
  Contrast contrast = {};
};

/// The result of walking through both runs.
struct Alignment {
  std::size_t same_inputs = 0;  ///< in how many steps, up to the first that behaves differently
  std::optional<Divergence> divergence = {};
};

/// Other timeouts and another file format are often harmless, and would hide a mistake that
/// follows. So they count only if they can explain the next difference, or if there is no other.
/// @param crashed  the reader's last step is unfinished
Alignment align_runs(const IndexedRun& yours, const IndexedRun& books, unsigned chapter,
                     bool crashed);

/// Whether the run ends with a violated invariant.
bool has_violation(const Trace& run);

}  // namespace raft::mine
