#pragma once
/// @file
/// Forwarding header: new code should include invariants/violation.h.

#include "invariants/violation.h"
