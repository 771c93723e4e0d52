#pragma once
/// @file
/// One message of a run arrives otherwise than it was sent. Raft promises no safety to those who
/// are lied to, but one flipped bit must not end a cluster's life.
///
/// It can happen that a server then has committed what the next leader lacks. Nobody can tell who
/// is right, so the server refuses what the leader says, and somebody has to mend that by hand.
/// Only there the run ends early, and counts as survived.

#include <cstdint>

#include "sim/campaign/scene.h"
#include "sim/simulation/catalogue.h"

namespace raft {

/// Whether this is the kind of run of which one message is damaged: every tenth of a node that is
/// meant to survive it.
inline bool damages_a_message(const NodeType& node, std::uint64_t seed) {
  return node.name == "availability" && seed % 10 == 0;
}

/// The line of its beginning that says with which broken invariants life ends.
inline constexpr const char* ends_life =
    "invariants \"Leader Completeness\" \"State Machine Safety\"";

/// Writes such a run, after its beginning: elections and commands, a message of which one bit flips
/// on its way, and the demand that any majority then elects a leader and commits.
void live_with_damaged_message(Scene& scene);

}  // namespace raft
