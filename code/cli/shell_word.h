#pragma once
/// @file
/// Forwarding header: new code should include cli/console/shell_word.h.

#include "cli/console/shell_word.h"
