#pragma once
/// @file
/// Forwarding header: new code should include bugs/bugs.h.

#include <vector>

#include "bugs/bugs.h"
#include "simulation/witness.h"

namespace raft {

inline const std::vector<Bug>& zoo() { return all_bugs(); }

}  // namespace raft
