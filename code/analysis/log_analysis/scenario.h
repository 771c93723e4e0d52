#pragma once
/// @file
/// Writes a run in the scenario language (docs/scenario-language.md).

#include <string>

#include "analysis/log_analysis/drawing.h"

namespace raft::log_analysis {

/// A scenario for chapter 4's program that plays `run`, and then expects each given log, with the
/// commands that are drawn. If some leader appends nothing, or a drawn command first, it uses that
/// program as it is before the no-op is added.
std::string scenario_text(const Drawing& drawing, const Run& run);

}  // namespace raft::log_analysis
