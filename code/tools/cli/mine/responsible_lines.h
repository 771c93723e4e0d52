#pragma once
/// @file
/// Finds the lines of a reader's code that are responsible for a difference.

#include <string>
#include <vector>

#include "tools/cli/files/diagnosis.h"
#include "tools/cli/mine/difference_groups.h"
#include "tools/cli/mine/program_source.h"

namespace raft::mine {

/// Where the two programs diverge in a step.
struct ResponsibleLines {
  std::vector<NamedLine> lines = {};  ///< the likeliest first; empty if the code has no marks
  std::string books_line = {};        ///< a sentence that ends with a line of the book's, or empty
};

/// Each line's reason states only what a repeat of the step has shown. Not thread-safe.
/// @param differences  some of the step's, the most important first
ResponsibleLines responsible_lines(const DifferingStep& step,
                                   const std::vector<const Difference*>& differences,
                                   const AgreeingSteps& agreeing, const Sources& sources);

}  // namespace raft::mine
