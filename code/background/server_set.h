#pragma once
/// @file
/// Forwarding header: new code should include core/server_set.h.

#include "core/server_set.h"
