#pragma once
/// @file
/// Forwarding header: new code should include core/random.h.

#include "core/random.h"
