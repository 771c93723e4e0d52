#pragma once
/// @file
/// Repeats a call that may crash or loop, and keeps the statements that ran until then.

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include "tools/cli/mine/statement_log.h"

namespace raft::mine {

/// What a child process has found out about a call.
struct GuardedRun {
  bool has_returned = false;
  bool is_cut_short = false;                ///< it ran too many statements, so it may be endless
  std::optional<std::size_t> verdict = {};  ///< on the outcome, if it has returned
  StatementLog log = {};                    ///< its statements and calls, if it has not returned
};

/// Runs in the child process, so only its result has any effect.
using JudgeOutcome = std::function<std::optional<std::size_t>(const Outcome&)>;

/// Not thread-safe.
/// @param negated  the positions of the `if` statements that get the opposite result
/// @param judge    may be empty
GuardedRun guarded_run(const ServerCopy& server, const ServerInput& input,
                       const std::vector<std::size_t>& negated, const JudgeOutcome& judge);

}  // namespace raft::mine
