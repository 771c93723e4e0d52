#pragma once
/// @file
/// Forwarding header: new code should include bugs/durability.h.

#include "bugs/durability.h"
#include "node/node.h"
#include "simulation/input.h"
