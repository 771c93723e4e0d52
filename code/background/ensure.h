#pragma once
/// @file
/// Forwarding header: new code should include core/ensure.h.

#include "core/ensure.h"
