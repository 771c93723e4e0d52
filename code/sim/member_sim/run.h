#pragma once
/// @file
/// Runs one plan, and shrinks a plan that fails.

#include "sim/member_sim/bugs.h"
#include "sim/member_sim/plan.h"
#include "sim/member_sim/report.h"

namespace raft::member_sim {

struct RunOptions {
  const Bug* bug = nullptr;  ///< most need the library raft-member-switchable
  bool record = false;       ///< fill in the report's steps and trace
};

/// Performs the steps, waits for the cluster to recover, and compares all members with the model.
/// It stops at the first violation. Runs on different threads are independent.
Report run_plan(const Plan& plan, const RunOptions& options = {});

/// Leaves out steps for as long as the plan still violates the same guarantee. The result may have
/// another seed for the cluster's delays. The same arguments give the same result.
Plan shrink_plan(const Plan& plan, const Bug* bug, const Failure& failure);

}  // namespace raft::member_sim
