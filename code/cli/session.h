#pragma once
/// @file
/// Forwarding header: new code should include cli/console/shell.h.

#include "cli/console/shell.h"
#include "scenario/scenario_run.h"
#include "simulation/scenario.h"
