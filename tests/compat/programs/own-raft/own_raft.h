#pragma once
// A reader's Raft from release 7a99c81 that implements elections: enough for levels 1 to 3.

#include "7a99c81/election_only.h"

namespace raft {
using OwnRaft = ElectionOnly;
}  // namespace raft
