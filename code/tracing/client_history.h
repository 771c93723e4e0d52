#pragma once
/// @file
/// Forwarding header: new code should include linearizability/client_history.h.

#include "linearizability/client_history.h"
