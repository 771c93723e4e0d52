#pragma once
/// @file
/// The faults of a plan.

#include "sim/campaign/dice.h"
#include "sim/member_sim/environment.h"
#include "sim/member_sim/plan.h"

namespace raft::member_sim {

/// Ignores actions that are not faults. Each fault ends by itself, with the plan at the latest.
void inject_fault(Environment& cluster, const Plan& plan, Action action, Dice& dice);

}  // namespace raft::member_sim
