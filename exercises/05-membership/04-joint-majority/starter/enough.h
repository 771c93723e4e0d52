#pragma once

#include "raft/core/majority.h"
#include "raft/membership/configuration.h"

/// Whether the servers in `in_favour` are a quorum under this configuration.
inline bool enough(raft::ServerSet in_favour, const raft::Configuration& c) {
  return raft::has_majority(in_favour, c.voters);
}
