#pragma once
/// @file
/// Lets a program run other code under the name of one of the catalogue's nodes.

#include "sim/simulation/catalogue.h"

namespace raft {

/// Overwrites the node type with the same name and disabled rules, if there is one. Pointers to it
/// stay valid. Not thread-safe, so call it before any simulation starts.
void replace_node_type(const NodeType& replacement);

}  // namespace raft
