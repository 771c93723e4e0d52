#pragma once
/// @file
/// Runs a plan of the member simulation on the library's replicas.

#include "sim/member_sim/plan.h"
#include "sim/member_sim/report.h"

namespace raft::replica_sim {

/// Performs the steps, waits for the cluster to recover, and checks the clients' history. It stops
/// at the first violation. With `record`, it fills in the report's steps.
member_sim::Report run_plan(const member_sim::Plan& plan, bool record = false);

}  // namespace raft::replica_sim
