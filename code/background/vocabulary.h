#pragma once
/// @file
/// Forwarding header: new code should include core/vocabulary.h.

#include "core/vocabulary.h"
