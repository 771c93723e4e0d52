#pragma once
/// @file
/// Chapter 10's node: what keeps a correct Raft at work.

#include "availability/check_quorum.h"
#include "availability/flow_control.h"
#include "availability/known_voters.h"
#include "availability/leadership_transfer.h"
#include "availability/parallel_write.h"
#include "availability/pre_vote.h"
#include "availability/stickiness.h"
#include "availability/uncommitted_limit.h"
#include "clients/reading_node.h"

namespace raft {

/// All of this book's Raft.
using AvailableNode = With<ReadingNode, LeadershipTransfer, Stickiness, PreVote, ParallelWrite,
                           CheckQuorum, FlowControl, UncommittedLimit, KnownVoters>::type;

}  // namespace raft
