#pragma once
/// @file
/// Forwarding header: new code should include core/state_machine.h.

#include "core/state_machine.h"
