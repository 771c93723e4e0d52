#pragma once
/// @file
/// A cluster at rest: of one about which so much is known, more can be demanded than that it
/// recovers (campaign/drills.h).

#include <optional>

#include "sim/campaign/scene.h"

namespace raft {

/// Mends all members, stops all other servers, lets every message take one millisecond, and has a
/// new command executed. Demands nothing.
/// @return the leader, if it is seen to have come to rest: all members follow it and have confirmed
///         its whole log, no change of them is under way, and no message
std::optional<ServerId> bring_to_rest(Scene& scene);

}  // namespace raft
