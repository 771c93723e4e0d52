#pragma once
/// @file
/// Forwarding header: new code should include bugs/terms.h.

#include "bugs/terms.h"
#include "node/node.h"
#include "simulation/input.h"
