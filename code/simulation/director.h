#pragma once
/// @file
/// Forwarding header: new code should include scenario/director.h.

#include "scenario/director.h"
#include "simulation/scenario.h"
