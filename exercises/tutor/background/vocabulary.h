#pragma once
// Saved solutions in my/ include this path, as their starters did.

#include "raft/core/vocabulary.h"
