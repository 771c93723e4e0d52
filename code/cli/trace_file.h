#pragma once
/// @file
/// Forwarding header: new code should include cli/files/trace_file.h.

#include "cli/files/trace_file.h"
