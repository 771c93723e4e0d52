#pragma once
/// @file
/// Repeats a reader's code in a process of its own, since it may crash or loop.

#include <functional>
#include <optional>

namespace raft::mine {

/// Returns the result of `trial`, from 0 to 255, as the exit status of a child process. Returns
/// nothing if a signal ends that process, which has one second of CPU time and no output.
std::optional<int> run_trial(const std::function<int()>& trial);

}  // namespace raft::mine
