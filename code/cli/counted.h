#pragma once
/// @file
/// Forwarding header: new code should include text/counted.h.

#include "text/counted.h"
