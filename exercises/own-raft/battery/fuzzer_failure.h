#pragma once
/// @file
/// Turns a failed fuzzer run into a report, and a short scenario that fails on the same servers and
/// passes on every correct Raft.

#include <cstdint>
#include <optional>
#include <string_view>

#include "battery.h"
#include "sim/campaign/draw.h"

namespace raft {

/// Searches within `level.shrink_steps`. If no portable scenario shows the failure, the saved one
/// has all the run's faults and a comment that names its seed.
LevelFailure explain_fuzzer_failure(const DrawnRun& run, const NodeType& node, const Level& level);

/// Runs one seed, and passes `save` each line of a portable scenario before it is performed. If the
/// servers crash the program, those lines repeat the crash.
DrawnRun draw_saved_run(const NodeType& node, std::uint64_t seed, const LineWatch& save);

/// If a saved scenario names a fuzzer seed, and `node` still fails the fuzzer's run: the report.
std::optional<std::string> failure_of_named_seed(std::string_view scenario_text,
                                                 const NodeType& node);

}  // namespace raft
