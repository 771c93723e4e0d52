#pragma once
/// @file
/// Forwarding header: new code should include core/log.h.

#include "core/log.h"
