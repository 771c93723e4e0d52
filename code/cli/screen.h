#pragma once
/// @file
/// Forwarding header: new code should include cli/console/screen.h.

#include "cli/console/screen.h"
