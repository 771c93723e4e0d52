#pragma once
/// @file
/// Forwarding header: new code should include cli/console/interrupt.h.

#include "cli/console/interrupt.h"
