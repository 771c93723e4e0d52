#pragma once
/// @file
/// The workloads of a run. Each is defined in a file of its name.

#include <memory>
#include <optional>
#include <set>

#include "sim/member_sim/world.h"

namespace raft::member_sim {

/// Reads, writes, transactions, compactions, hashes and backups.
/// @param backup  receives each backup that a client takes
std::unique_ptr<Workload> key_value_workload(World& world, std::optional<SavedState>& backup);
/// Only checks automatic compaction.
std::unique_ptr<Workload> compaction_workload(World& world);
std::unique_ptr<Workload> watch_workload(World& world);
/// @param issued  the lease IDs that members have chosen, also before a restore
std::unique_ptr<Workload> lease_workload(World& world, std::set<store::LeaseId>& issued);
/// Locks and elections.
std::unique_ptr<Workload> lock_workload(World& world);
std::unique_ptr<Workload> token_workload(World& world);
/// Users with limited roles, whose permissions change.
std::unique_ptr<Workload> permission_workload(World& world);
/// Requests that are invalid, or exceed a limit.
std::unique_ptr<Workload> invalid_workload(World& world);
std::unique_ptr<Workload> membership_workload(World& world);

/// The lease in the successful response to a grant.
const store::LeaseGrantResponse& granted_in(const member::Response& response);
/// Renews a lease at random members until that time, or the end of the plan.
void keep_alive(World& world, const store::LeaseGrantResponse& lease, Millis until, Dice dice,
                const CallOptions& options = {});

}  // namespace raft::member_sim
