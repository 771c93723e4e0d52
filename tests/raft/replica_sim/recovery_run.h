#pragma once
/// @file
/// Runs a plan in which the cluster loses its majority, and one survivor starts a new cluster.

#include <cstdint>
#include <map>
#include <string_view>

#include "sim/member_sim/plan.h"
#include "sim/member_sim/report.h"

namespace raft::replica_sim {

/// How often each situation has occurred in recoveries.
using RecoveryCoverage = std::map<std::string_view, std::uint64_t>;

/// Checks that an interrupted recovery cannot start, that the new cluster's members apply the
/// survivor's whole log in order, and that the two clusters stay apart. With `record`, it fills in
/// the report's steps.
member_sim::Report run_recovery(const member_sim::Plan& plan, RecoveryCoverage& coverage,
                                bool record = false);

}  // namespace raft::replica_sim
