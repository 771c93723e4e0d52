#pragma once
/// @file
/// Compares a demo's failing run with the same run of the book's program.

#include <optional>

#include "cli/console/telling.h"
#include "cli/files/diagnosis.h"

namespace raft::demo {

/// Plays the demo again, silently and on the book's code. Returns nothing if that fails too, or if
/// the reader's program gets no comparison. Not thread-safe.
std::optional<FirstDifference> difference_in_demo(const DemoOptions& options, const Trace& yours,
                                                  bool crashed);

}  // namespace raft::demo
