#pragma once
/// @file
/// Chapter 9's node: reads cost it no entry in the log.

#include "raft/clients/commit_before_read.h"
#include "raft/clients/leader_lease.h"
#include "raft/clients/reads.h"
#include "raft/clients/verify_before_read.h"
#include "raft/compaction/compacting_node.h"

namespace raft {

/// The Raft of chapter 8, and reads.
using ReadingNode =
    With<CompactingNode, Reads, CommitBeforeRead, VerifyBeforeRead, LeaderLease>::type;

}  // namespace raft
