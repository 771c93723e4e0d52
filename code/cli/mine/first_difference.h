#pragma once
/// @file
/// Describes where a reader's run first differs from the book's.

#include "cli/console/reader_program.h"
#include "cli/mine/changed_lines.h"

namespace raft::mine {

/// Implements ReaderProgram::compare.
RunComparison compare_runs(const Trace& yours, const Trace& books, bool crashed, unsigned chapter,
                           BookSource& source);

}  // namespace raft::mine
