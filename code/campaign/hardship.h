#pragma once
/// @file
/// Forwarding header: new code should include campaign/background_fault.h.

#include <cstddef>
#include <span>

#include "campaign/background_fault.h"
#include "simulation/scenario.h"

namespace raft {

using Hardship = BackgroundFault;
inline std::span<const Hardship> hardships() { return background_faults(); }
inline std::size_t draw_hardship(Scene& scene) { return draw_background_fault(scene); }
inline void end_hardship(Scene& scene) { end_background_fault(scene); }

}  // namespace raft
