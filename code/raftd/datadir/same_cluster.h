#pragma once
/// @file
/// Notices the data directory of another cluster, whose members may have the same names.

#include <expected>
#include <string>

#include "raftd/datadir/identity.h"
#include "raftd/datadir/member_settings.h"

namespace raft::service {

/// Fails if --initial-cluster lists several members, and the directory knows none of their peer
/// addresses. A list that is only out of date passes.
/// @param latest  the members according to the directory's log
std::expected<void, std::string> check_same_cluster(const MemberSettings& settings,
                                                    const Identity& identity,
                                                    const AddressBook& latest);

}  // namespace raft::service
