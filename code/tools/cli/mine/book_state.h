#pragma once
/// @file
/// Gives one of the book's servers the state of a reader's.

#include "tools/cli/mine/server_state.h"

namespace raft::mine {

/// For the book's program of this chapter, from 2 on.
StateAccess book_state_access(unsigned chapter);

/// Whether the book's code can run in this state. It trusts its indexes, and would read outside
/// its log.
bool book_can_take(const ServerState& state);

}  // namespace raft::mine
