#pragma once
/// @file
/// Forwarding header: new code should include scenario/scenario_values.h.

#include "scenario/scenario_values.h"
#include "simulation/scenario_line.h"
#include "trace/message_kind.h"
