#pragma once
/// @file
/// Forwarding header: new code should include scenario/conditions.h.

#include "scenario/conditions.h"
#include "simulation/scenario.h"
