#pragma once
/// @file
/// Forwarding header: new code should include invariants/report.h.

#include "invariants/report.h"
