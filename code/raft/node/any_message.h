#pragma once
/// @file
/// One message type and one type of effects for the nodes of all chapters.

#include "raft/node/effects.h"
#include "raft/node/messages.h"

namespace raft {

/// What the nodes of all chapters say, so that one network can carry it. What none of a node's
/// parts speaks (node/part.h), the node cannot say, and refuses to hear.
using Message =
    MessageOf<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot,
              InstallSnapshotReply, VerifyLeader, VerifyLeaderReply, ReadIndex, ReadIndexReply,
              RequestPreVote, RequestPreVoteReply, TimeoutNow>;

/// The effects of the book's nodes.
using Effects = EffectsOf<Message>;

}  // namespace raft
