#pragma once
/// @file
/// Forwarding header: new code should include bugs/membership.h.

#include "bugs/membership.h"
#include "node/node.h"
#include "simulation/input.h"
