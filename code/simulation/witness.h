#pragma once
/// @file
/// Forwarding header: new code should include invariants/observer.h.

#include "invariants/observer.h"
#include "simulation/input.h"

namespace raft {

using Witness = Observer;

}  // namespace raft
