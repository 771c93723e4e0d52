#pragma once
/// @file
/// A correct program can fail a run, for example before chapter 4 makes it safe. So with --mine, a
/// failing run is repeated on the book's program of the same chapter. Not thread-safe.

#include <optional>
#include <string>
#include <string_view>

#include "analysis/invariants/violation.h"
#include "sim/scenario/scenario_run.h"
#include "tools/cli/console/reader_program.h"

namespace raft {

/// If the book's program has each of this run's failures too, returns a paragraph that says so and
/// gives the likely reason. Otherwise, or without --mine, returns an empty string.
std::string shared_failure_note(const ScenarioRun& run);

/// Whether the book's program has each of those failures, and with the same values.
bool book_fails_alike(const ScenarioRun& run);

/// difference_from_book() for a recorded run of this scenario.
std::optional<FirstDifference> difference_in_scenario(const Scenario& scenario, const Trace& trace,
                                                      FailedRun::Failure failure);

/// The violation that `scenario_text` causes on `node`. If the book's program violates the same
/// invariant there, that paragraph replaces the advice on what to check.
Violation compared_with_book(Violation violation, const NodeType& node,
                             std::string_view scenario_text);

}  // namespace raft
