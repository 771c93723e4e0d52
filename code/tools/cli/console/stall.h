#pragma once
/// @file
/// Recognizes a cluster that violates no invariant, but has stopped making progress.

#include <optional>

#include "sim/scenario/scenario.h"
#include "sim/simulation/stage.h"
#include "tools/cli/files/diagnosis.h"

namespace raft {

/// Describes the stall, if `failed` asked for a leader, a commit or an applied entry, and the
/// recorded run has had none for a whole election timeout.
std::optional<RunFailure> find_stall(const Stage& stage, const Statement& failed);

}  // namespace raft
