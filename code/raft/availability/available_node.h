#pragma once
/// @file
/// Chapter 10's node: what keeps a correct Raft at work.

#include "raft/availability/check_quorum.h"
#include "raft/availability/flow_control.h"
#include "raft/availability/known_voters.h"
#include "raft/availability/leadership_transfer.h"
#include "raft/availability/parallel_write.h"
#include "raft/availability/pre_vote.h"
#include "raft/availability/stickiness.h"
#include "raft/availability/uncommitted_limit.h"
#include "raft/clients/reading_node.h"

namespace raft {

/// All of this book's Raft.
using AvailableNode = With<ReadingNode, LeadershipTransfer, Stickiness, PreVote, ParallelWrite,
                           CheckQuorum, FlowControl, UncommittedLimit, KnownVoters>::type;

}  // namespace raft
