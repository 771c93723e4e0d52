#pragma once
/// @file
/// Forwarding header: new code should include invariants/invariant.h.

#include "invariants/invariant.h"
