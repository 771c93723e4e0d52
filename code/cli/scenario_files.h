#pragma once
/// @file
/// Forwarding header: new code should include cli/files/scenario_files.h.

#include "cli/files/scenario_files.h"
#include "simulation/scenario.h"
