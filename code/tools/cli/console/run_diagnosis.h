#pragma once
/// @file
/// Explains a scenario's failure by repeating its run. Not thread-safe.

#include <string>
#include <vector>

#include "sim/scenario/scenario_run.h"
#include "tools/cli/files/diagnosis.h"

namespace raft {

/// The run's stall or first failure, and with --mine its first difference from the book's program.
Diagnosis diagnose(const ScenarioRun& run);

/// For a run of the reader's code that stalled: a shorter scenario with the same failure, which the
/// book's program passes. Empty if none is found.
std::vector<std::string> shrink_stalled_run(const ScenarioRun& run);

}  // namespace raft
