#pragma once
/// @file
/// Forwarding header: new code should include text/utf8.h.

#include "text/utf8.h"
