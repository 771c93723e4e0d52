#pragma once
/// @file
/// Forwarding header: new code should include invariants/view.h.

#include "invariants/view.h"
