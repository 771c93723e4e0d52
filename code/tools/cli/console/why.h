#pragma once
/// @file
/// Answers `raft run --why`.

#include <expected>
#include <optional>
#include <string>

#include "sim/scenario/scenario.h"
#include "tools/cli/console/step_text.h"
#include "tools/cli/files/diagnosis.h"

namespace raft {

/// The steps to explain.
struct WhyRequest {
  std::optional<TimeWindow> time = {};  ///< none for the first difference from the book's program
};

/// Call this before the run. The error says why this program cannot be compared with the book's.
std::expected<void, std::string> check_why(const WhyRequest& why);

/// The requested steps of a recorded run. If `crashed`, the reader's code stopped in the last one.
/// @param difference  the run's, if it has failed and has been compared
std::expected<std::string, std::string> why_text(const WhyRequest& why, const Scenario& scenario,
                                                 const Trace& trace, bool crashed,
                                                 std::optional<FirstDifference> difference,
                                                 const Screen& screen);

}  // namespace raft
