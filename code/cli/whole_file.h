#pragma once
/// @file
/// Forwarding header: new code should include cli/files/whole_file.h.

#include "cli/files/whole_file.h"
