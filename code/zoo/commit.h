#pragma once
/// @file
/// Forwarding header: new code should include bugs/commit.h.

#include "bugs/commit.h"
#include "node/node.h"
#include "simulation/input.h"
