#pragma once
/// @file
/// Forwarding header: new code should include core/majority.h.

#include "core/majority.h"
