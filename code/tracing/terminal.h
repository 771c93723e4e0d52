#pragma once
/// @file
/// Forwarding header: new code should include rendering/terminal.h.

#include "rendering/terminal.h"
