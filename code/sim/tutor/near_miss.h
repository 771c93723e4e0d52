#pragma once
/// @file
/// Tells a reader how near a scenario came to catching a bug, by comparing its two runs.

#include <vector>

#include "sim/bugs/bugs.h"
#include "sim/scenario/scenario_run.h"
#include "sim/tutor/verdict.h"

namespace raft::tutor {

/// Where `buggy`, a run with the bug, first differs from a run of its scenario on `correct`, and
/// what is still missing. Both must pass. If `correct` is null, the scenario chooses that node.
/// `needs_violation` is as in hunt(). No other thread may run a scenario meanwhile.
std::vector<Remark> near_miss(const ScenarioRun& buggy, const NodeType* correct, const Bug& bug,
                              bool needs_violation);

}  // namespace raft::tutor
