#pragma once
/// @file
/// A failed write has no effect, so the search ignores it. If a client read its value anyway (an
/// aborted read), that write is the best clue to the bug.

#include "analysis/linearizability/history_file.h"
#include "analysis/linearizability/impossible_window.h"

namespace raft {

/// Extends the reason for each impossible operation that saw a value which only a failed write has.
void name_failed_writes(const HistoryFile& history, ImpossibleWindow& window);

}  // namespace raft
