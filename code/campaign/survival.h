#pragma once
/// @file
/// Forwarding header: new code should include campaign/recovery.h.

#include "campaign/recovery.h"
#include "simulation/scenario.h"

namespace raft {

inline void demand_survival(Scene& scene, Tally& tally) { demand_recovery(scene, tally); }

}  // namespace raft
