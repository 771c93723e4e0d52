#pragma once
/// @file
/// To hunt is to write the scenario that exposes a real bug, and spares the right node.

#include <string>
#include <string_view>

#include "sim/tutor/readers_file.h"
#include "sim/tutor/verdict.h"

namespace raft::tutor {

/// The scenario must pass on the right node, and must not on the whole node with the bug. `node`
/// is the right one; "" leaves the choice to the scenario. With `needs_violation`, the feedback
/// doesn't suggest an `expect`, because the exercise accepts only a violated invariant.
Verdict hunt(const ReadersFile& mine, std::string_view node, std::string_view bug,
             bool needs_violation = false);

}  // namespace raft::tutor
