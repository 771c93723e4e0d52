#pragma once
/// @file
/// Forwarding header: new code should include linearizability/window_timeline.h.

#include "linearizability/window_timeline.h"
