#pragma once
/// @file
/// Forwarding header: new code should include rendering/transcript.h.

#include "rendering/transcript.h"
