#pragma once
/// @file
/// Forwarding header: new code should include scenario/scenario_run.h.

#include "scenario/scenario_run.h"
#include "simulation/scenario.h"
