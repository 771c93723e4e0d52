#include "sim/bugs/dynamic_mutant.h"

#include <cstddef>

namespace raft {

Bug with_host(Bug bug, const char* node, MakeHost make, std::uint32_t replaced) {
  bug.node = **find_node_type(node);
  bug.node.bug = bug.name;
  bug.node.make = make;
  for (std::size_t i = 0; i < bug.node.parts.size(); ++i) {
    if ((replaced >> i & 1) != 0) bug.replaces.push_back(bug.node.parts[i]);
  }
  return bug;
}

}  // namespace raft
