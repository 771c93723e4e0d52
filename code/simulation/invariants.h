#pragma once
/// @file
/// Forwarding header: new code should include invariants/invariants.h.

#include "invariants/invariants.h"
#include "node/node.h"
#include "simulation/witness.h"
