#pragma once
/// @file
/// The faults of a plan.

#include "campaign/dice.h"
#include "member_sim/environment.h"
#include "member_sim/plan.h"

namespace raft::member_sim {

/// Ignores actions that are not faults. Each fault ends by itself, with the plan at the latest.
void inject_fault(Environment& cluster, const Plan& plan, Action action, Dice& dice);

}  // namespace raft::member_sim
