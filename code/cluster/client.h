#pragma once
/// @file
/// Forwarding header: new code should include clients/client.h.

#include "clients/client.h"
