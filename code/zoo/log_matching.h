#pragma once
/// @file
/// Forwarding header: new code should include bugs/log_matching.h.

#include "bugs/log_matching.h"
#include "node/node.h"
#include "simulation/input.h"
