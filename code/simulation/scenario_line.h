#pragma once
/// @file
/// Forwarding header: new code should include scenario/scenario_line.h.

#include <string>
#include <string_view>

#include "scenario/scenario_line.h"
#include "simulation/scenario.h"
#include "simulation/scenario_tokens.h"
#include "text/in_quotes.h"

namespace raft {

inline std::string quoted(std::string_view text) { return in_quotes(text); }

}  // namespace raft
