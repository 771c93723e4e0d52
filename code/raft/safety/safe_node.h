#pragma once
/// @file
/// Chapter 4's node: what it has committed stays committed, through crashes and elections.

#include "raft/election/election.h"
#include "raft/node/node.h"
#include "raft/replication/replication.h"
#include "raft/safety/commit_current_term_only.h"
#include "raft/safety/durability.h"
#include "raft/safety/election_restriction.h"

namespace raft {

/// All of the paper's Figure 2, for a cluster whose members do not change.
using SafeNode =
    Node<Election, Replication, ElectionRestriction, CommitCurrentTermOnly, Durability>;

}  // namespace raft
