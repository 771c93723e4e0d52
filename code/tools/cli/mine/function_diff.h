#pragma once
/// @file
/// Compares a reader's function with the book's, statement by statement.

#include <vector>

#include "tools/cli/mine/source_statements.h"

namespace raft::mine {

/// Consecutive statements that differ, by their line numbers. Either list may be empty.
struct Hunk {
  std::vector<unsigned> yours = {};
  std::vector<unsigned> books = {};
  unsigned next_line = 0;  ///< the reader's line that follows them
};

/// The statements outside a longest common subsequence. If there are none, those that are nested
/// differently.
std::vector<Hunk> diff_functions(const FunctionBody& yours, const FunctionBody& books);

}  // namespace raft::mine
