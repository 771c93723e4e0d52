#pragma once
/// @file
/// Forwarding header: new code should include rendering/detail.h.

#include "rendering/detail.h"
