#pragma once
/// @file
/// Forwarding header: new code should include invariants/rules.h.

#include "invariants/rules.h"
