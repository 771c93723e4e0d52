#pragma once
/// @file
/// Reports failures of the program itself, so that scripts cannot mistake them for a violation.

#include <functional>

namespace raft {

/// Runs `program` and flushes standard output. Returns the program's exit code, or exit_error after
/// an exception or a failed write. If any thread runs out of memory, exits with exit_error at once.
int run_reporting_errors(const std::function<int()>& program);

}  // namespace raft
