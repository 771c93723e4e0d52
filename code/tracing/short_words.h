#pragma once
/// @file
/// Forwarding header: new code should include rendering/short_words.h.

#include "rendering/short_words.h"
#include "tracing/replay.h"
