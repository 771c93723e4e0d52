#pragma once
/// @file
/// How a drawn run begins: how many servers there are, how patient they are, what the network and
/// the disks are like, and what clients work meanwhile.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/campaign/dice.h"
#include "sim/simulation/catalogue.h"

namespace raft {

/// The beginning of a drawn scenario.
struct DrawnBeginning {
  std::vector<std::string> lines = {};  ///< servers, node, seed, timing, network, disk and so on
  std::string network = {};             ///< the network's line among them
  std::string clients = {};             ///< the first action
  bool by_lease = false;                ///< they read what holds only if clocks are right
};

/// Whether liveness is demanded of this node, and of the complete node without one of its rules.
/// Only a node with pre-vote can keep a leader while others stand for election.
bool must_be_live(const NodeType& node);

/// Draws one.
/// @param seed  the stage's seed; the dice have been made from it
DrawnBeginning draw_beginning(Dice& dice, const NodeType& node, std::uint64_t seed);

}  // namespace raft
