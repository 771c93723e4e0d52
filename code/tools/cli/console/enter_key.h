#pragma once
/// @file
/// Lets a person at a terminal decide when a demo goes on.

#include <string_view>

namespace raft {

/// False in a pipe, in a background job, in CI, and after the input has ended.
bool can_wait_for_enter();

/// Prints `prompt`, and returns at the start of a new line, after Enter or the end of the input.
void wait_for_enter(std::string_view prompt);

}  // namespace raft
