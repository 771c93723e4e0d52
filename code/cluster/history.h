#pragma once
/// @file
/// Forwarding header: new code should include clients/history.h.

#include "clients/history.h"
