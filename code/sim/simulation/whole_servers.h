#pragma once
/// @file
/// The whole servers of the book, with its state machine. They differ in what they can do with a
/// node; which node that is they do not know.

#include "sim/simulation/driver.h"

namespace raft {

/// Whole servers for nodes that hear of these: snapshots, reads, what is written. Each of these
/// abilities came with a chapter, so a node that has one has those before it.
MakeWholeServer whole_server_for(bool snapshots, bool reads, bool written);

}  // namespace raft
