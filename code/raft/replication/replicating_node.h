#pragma once
/// @file
/// Chapter 3's node: it elects and copies its log. It loses data; chapter 4 shows when.

#include "raft/election/election.h"
#include "raft/node/node.h"
#include "raft/replication/replication.h"

namespace raft {

/// Election and replication, without the rules that make them safe together.
using ReplicatingNode = Node<Election, Replication>;

}  // namespace raft
