#pragma once
/// @file
/// Forwarding header: new code should include cli/console/exit_code.h.

#include "cli/console/exit_code.h"
