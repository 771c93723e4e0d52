#pragma once
/// @file
/// Forwarding header: new code should include cli/console/campaign_table.h.

#include "cli/console/campaign_table.h"
#include "simulation/scenario.h"
