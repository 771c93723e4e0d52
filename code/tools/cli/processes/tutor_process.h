#pragma once
/// @file
/// An installed `raft exercise ...` runs the tutor, as `./learn exercise ...` does in a checkout.

#include <string>
#include <vector>

namespace raft {

/// Whether these arguments of `raft` are for the installed tutor. The tutor itself calls
/// `raft exercise FILE.json` and `raft exercise --questions FILE`, and those are not.
bool is_tutor_command(const std::vector<std::string>& arguments);

/// Replaces this process with the tutor, given arguments that is_tutor_command() accepts. If Python
/// cannot be run, prints why and returns an exit code.
int run_tutor(const std::vector<std::string>& arguments);

}  // namespace raft
