#pragma once
/// @file
/// Forwarding header: new code should include trace/cases.h.

#include "trace/cases.h"
