#pragma once
/// @file
/// Forwarding header: new code should include rendering/svg_layout.h.

#include "rendering/svg_layout.h"
#include "rendering/text_width.h"
#include "tracing/replay.h"
