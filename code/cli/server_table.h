#pragma once
/// @file
/// Forwarding header: new code should include cli/console/server_table.h.

#include "cli/console/server_table.h"
#include "simulation/disk.h"
#include "simulation/witness.h"
