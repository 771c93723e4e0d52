#pragma once
/// @file
/// What was wrong with a run, as text. Where an invariant broke, that is a report that teaches: it
/// has the shortest schedule that still breaks it.

#include <string>
#include <vector>

#include "analysis/invariants/report.h"
#include "sim/scenario/scenario_run.h"

namespace raft {

/// Whether the run ended in a broken invariant that nobody expected.
bool broke(const ScenarioRun& run);

/// The report of the violation that ended `run`. `context` says what the run is called where it has
/// no title, and how to see it again; the rest is added. Runs the scenario again, some hundred
/// times.
std::string why_it_broke(const ScenarioRun& run, ReportContext context);

/// All that was wrong: each demand that was not met, what could not be performed, and why it broke.
/// Several lines each, without a newline at the end.
std::vector<std::string> what_was_wrong(const ScenarioRun& run, const ReportContext& context);

}  // namespace raft
