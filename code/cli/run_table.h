#pragma once
/// @file
/// Forwarding header: new code should include cli/console/run_table.h.

#include "cli/console/run_table.h"
