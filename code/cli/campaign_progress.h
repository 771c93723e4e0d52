#pragma once
/// @file
/// Forwarding header: new code should include cli/console/campaign_progress.h.

#include "cli/console/campaign_progress.h"
#include "simulation/scenario.h"
