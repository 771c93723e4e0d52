#pragma once
/// @file
/// The rules for a regression test: it is short, and it scripts every request and every fault.

#include <string>
#include <string_view>

#include "sim/scenario/scenario.h"

namespace raft::tutor {

/// The first broken rule and its remedy, or "". `scenario` must have been parsed from `text`.
std::string script_error(std::string_view text, const Scenario& scenario);

/// Why the scenario does not run on the complete `node`, or "". Call it before parsing, which ends
/// a small program if the scenario names one of the library's nodes.
std::string node_error(std::string_view text, const std::string& node);

}  // namespace raft::tutor
