#pragma once
/// @file
/// Forwarding header: new code should include text/lines.h.

#include "text/lines.h"
