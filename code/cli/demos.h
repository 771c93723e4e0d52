#pragma once
/// @file
/// Forwarding header: new code should include cli/commands/demos.h.

#include "cli/commands/demos.h"
#include "simulation/disk.h"
#include "simulation/witness.h"
