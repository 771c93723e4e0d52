#pragma once
/// @file
/// Forwarding header: new code should include scenario/scenario_parser.h.

#include "scenario/scenario_parser.h"
#include "simulation/scenario_line.h"
