#pragma once
/// @file
/// The node types of the chapters (simulation/catalogue.h). Each function appends the complete
/// nodes, and a variant for every combination of their rules that can be disabled.

#include <vector>

#include "sim/simulation/catalogue.h"

namespace raft {

/// The whole servers of chapters 7 and 8, of chapter 9, and of chapter 10.
void add_compacting_nodes(std::vector<NodeType>& types);
void add_reading_nodes(std::vector<NodeType>& types);
void add_available_nodes(std::vector<NodeType>& types);
/// Chapter 1's two nodes without consensus.
void add_naive_nodes(std::vector<NodeType>& types);
/// The versions of the plain Raft. Defined in plain_host/plain_nodes.cpp.
void add_plain_nodes(std::vector<NodeType>& types);

}  // namespace raft
