#pragma once
/// @file
/// Forwarding header: new code should include cli/commands/command.h.

#include "cli/commands/command.h"
#include "cli/node_choice.h"
