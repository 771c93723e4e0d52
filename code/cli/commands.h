#pragma once
/// @file
/// Forwarding header: new code should include cli/console/refuse.h.

#include "cli/console/exit_code.h"
#include "cli/console/refuse.h"
#include "cli/console/screen.h"
#include "cli/node_choice.h"
#include "explorer/bounds.h"
#include "linearizability/linearizability.h"
