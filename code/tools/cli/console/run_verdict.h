#pragma once
/// @file
/// Prints whether a scenario passed, what went wrong, and how to repeat the run.

#include <string>

#include "sim/scenario/scenario_run.h"
#include "tools/cli/console/screen.h"
#include "tools/cli/console/seed_runs.h"
#include "tools/cli/files/diagnosis.h"

namespace raft {

/// How a run was asked for.
struct RunInvocation {
  std::string file = {};
  std::string trace_file = {};  ///< where its trace is, if anywhere
  bool other_node = false;      ///< the node is not the scenario's own
  bool other_seed = false;      ///< the seed is not the scenario's own
};

/// The command that shows the run again.
std::string replay_command(const StageSetup& setup, const RunInvocation& asked);

/// Prints one line, which starts with ok, FAILED or UNKNOWN.
void tell_verdict_line(const ScenarioRun& run, const std::string& file, const Screen& screen);
/// Prints that line, and under it a report of each failure.
void tell_verdict(const ScenarioRun& run, const RunInvocation& asked, const Screen& screen,
                  const Diagnosis& diagnosis = {});
void tell_verdict(const SeedRuns& runs, const RunInvocation& asked, const Screen& screen);

}  // namespace raft
