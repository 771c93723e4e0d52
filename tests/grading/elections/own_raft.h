#pragma once
// An unfinished own-Raft, which passes only the levels about elections.

#include "../../exercises/election_only.h"

namespace raft {
using OwnRaft = ElectionOnly;
}  // namespace raft
