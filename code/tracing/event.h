#pragma once
/// @file
/// Forwarding header: new code should include trace/event.h.

#include "trace/event.h"
