#pragma once
/// @file
/// Forwarding header: new code should include bugs/votes.h.

#include "bugs/votes.h"
#include "node/node.h"
#include "simulation/input.h"
