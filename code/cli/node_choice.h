#pragma once
/// @file
/// Forwarding header: new code should include cli/console/node_choice.h.

#include <string>

#include "cli/console/node_choice.h"
#include "simulation/witness.h"

namespace raft {

inline std::string node_in_words(const NodeType& node) { return to_string(node); }

inline std::string node_as_line(const NodeType& node) {
  const std::string line = "node " + to_string(NodeName{node.name, node.without});
  return node.bug.empty() ? line : line + "  # with the bug " + node.bug;
}

}  // namespace raft
