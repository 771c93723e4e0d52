#pragma once
/// @file
/// Drills that check cost instead of safety: a follower catches up under load, the log stays
/// bounded, each entry travels once, and a read does not wait for unrelated syncs. Random faults
/// make such bounds meaningless, so each drill starts from a quiet cluster (campaign/drills.h).

#include <span>

#include "sim/campaign/drills.h"

namespace raft {

/// The cost drills for this node. Only the complete node of chapter 10 has any, whichever rules are
/// disabled in it. They need the simulator's count of sent messages (StageSetup::tally).
std::span<const Drill> cost_drills_of(const NodeType& node);

}  // namespace raft
