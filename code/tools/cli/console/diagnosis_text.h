#pragma once
/// @file
/// A diagnosis as text for the terminal.

#include <chrono>
#include <string>

#include "tools/cli/console/screen.h"
#include "tools/cli/files/diagnosis.h"

namespace raft {

/// For example, "1,482 ms".
std::string whole_milliseconds(std::chrono::microseconds time);

/// The step, what each program did in it, and the responsible lines. Ends with a newline.
std::string difference_text(const FirstDifference& difference, const Screen& screen);

/// For a run that fails although no step differs. Ends with a newline.
std::string no_difference_text(const Screen& screen);

/// What stopped, and what to check. Ends with a newline.
std::string stall_text(const RunFailure& stall, const Screen& screen);

}  // namespace raft
