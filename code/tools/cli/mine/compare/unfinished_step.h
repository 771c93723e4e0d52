#pragma once
/// @file
/// Compares a call in which the reader's code crashes or does not stop with the book's program.

#include "tools/cli/files/diagnosis.h"
#include "tools/cli/mine/server_copy.h"

namespace raft::mine {

/// Both programs just before the call.
struct UnfinishedStep {
  ServerInput input;
  Timing timing;
  ServerCopy yours;
  ServerCopy books;
};

/// What the book's program does instead, and which of the reader's lines to check.
struct UnfinishedStepReport {
  FirstDifference difference;  ///< without its moment
  bool names_condition = false;
};

/// Runs the reader's code only in child processes. Not thread-safe.
UnfinishedStepReport describe_unfinished_step(const UnfinishedStep& step);

}  // namespace raft::mine
