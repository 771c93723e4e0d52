#pragma once
/// @file
/// Chapter 2's node: it elects, and nothing else.

#include "raft/election/election.h"
#include "raft/node/node.h"

namespace raft {

/// Servers that choose a leader, who has nothing to say yet but that it leads.
using ElectionNode = Node<Election>;

}  // namespace raft
