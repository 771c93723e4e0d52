#pragma once
/// @file
/// Forwarding header: new code should include rendering/steps.h.

#include "rendering/steps.h"
#include "tracing/replay.h"
