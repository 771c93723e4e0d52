#pragma once
/// @file
/// Forwarding header: new code should include cli/files/player_page.h.

#include "cli/files/player_page.h"
