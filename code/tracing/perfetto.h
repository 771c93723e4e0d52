#pragma once
/// @file
/// Forwarding header: new code should include rendering/perfetto.h.

#include "rendering/perfetto.h"
