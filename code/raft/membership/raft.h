#pragma once
/// @file
/// The Raft of this book so far: the sum of chapters 2 to 5.

#include "raft/election/election.h"
#include "raft/membership/commit_before_change.h"
#include "raft/membership/joint_consensus.h"
#include "raft/membership/membership.h"
#include "raft/membership/one_change_at_a_time.h"
#include "raft/node/node.h"
#include "raft/replication/replication.h"
#include "raft/safety/commit_current_term_only.h"
#include "raft/safety/durability.h"
#include "raft/safety/election_restriction.h"

namespace raft {

// [node]
/// A server of a cluster that elects, replicates, stays safe and changes its members.
using Raft = Node<Election, Replication, ElectionRestriction, CommitCurrentTermOnly, Durability,
                  Membership, OneChangeAtATime, JointConsensus, CommitBeforeChange>;
// [node]-end

}  // namespace raft
