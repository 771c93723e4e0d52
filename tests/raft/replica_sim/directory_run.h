#pragma once
/// @file
/// An operator starts servers with empty directories, or with ones that they used earlier, while a
/// client writes and a plan's faults occur. It runs on the library's replicas and on raftd's
/// members.

#include <cstdint>
#include <map>
#include <string_view>

#include "sim/member_sim/report.h"

namespace raft::replica_sim {

/// What the simulated machines run.
enum class Program : std::uint8_t { replica, member };

/// How often each situation has occurred.
using DirectoryCoverage = std::map<std::string_view, std::uint64_t>;

/// Checks that each acknowledged write stays in a majority's directories, and that no directory has
/// parts of two histories. If all servers had met and only a minority had wrong directories, there
/// must be one history, and the cluster must work again with the right directories.
member_sim::Report run_with_wrong_directories(Program program, std::uint64_t seed,
                                              DirectoryCoverage& coverage, bool record = false);

}  // namespace raft::replica_sim
