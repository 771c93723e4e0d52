#pragma once
/// @file
/// Forwarding header: new code should include rendering/picture.h.

#include "rendering/picture.h"
#include "tracing/replay.h"
