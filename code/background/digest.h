#pragma once
/// @file
/// Forwarding header: new code should include core/digest.h.

#include "core/digest.h"
