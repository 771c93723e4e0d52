#pragma once
/// @file
/// Forwarding header: new code should include cli/console/telling.h.

#include "cli/commands/demos.h"
#include "cli/console/telling.h"
#include "simulation/disk.h"
#include "simulation/witness.h"
