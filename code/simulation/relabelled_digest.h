#pragma once
/// @file
/// Forwarding header: new code should include invariants/relabelled_digest.h.

#include "invariants/relabelled_digest.h"
#include "node/node.h"
#include "simulation/input.h"
