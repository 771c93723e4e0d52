#pragma once
/// @file
/// Notices an --initial-cluster that is ignored because the member has started before.

#include <optional>
#include <string>

#include "raftd/app/options.h"

namespace raft::service {

/// A warning if --initial-cluster differs from the members that the data directory recorded at the
/// first start. None if the directory is new or unreadable. Changes nothing.
std::optional<std::string> initial_cluster_warning(const Options& options);

}  // namespace raft::service
