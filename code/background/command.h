#pragma once
/// @file
/// Forwarding header: new code should include core/command.h.

#include "core/command.h"
