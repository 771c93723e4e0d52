#pragma once
/// @file
/// Forwarding header: new code should include cli/console/line_reader.h.

#include "cli/console/line_reader.h"
