#pragma once
/// @file
/// Forwarding header: new code should include rendering/svg.h.

#include "rendering/svg.h"
#include "tracing/replay.h"
