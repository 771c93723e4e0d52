#pragma once
/// @file
/// Forwarding header: new code should include rendering/shiviz.h.

#include "rendering/shiviz.h"
