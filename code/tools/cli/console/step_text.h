#pragma once
/// @file
/// Recorded steps as text, for `raft run --why`.

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "analysis/trace/event.h"
#include "tools/cli/console/screen.h"

namespace raft {

/// The virtual times from `begin` up to but not including `end`.
struct TimeWindow {
  VirtualTime begin;
  VirtualTime end;
};

/// Reads a time such as 74ms, 74.3 or 1.2s. Tables cut times off, so the window is as wide as the
/// last digit, but at most one millisecond.
std::optional<TimeWindow> parse_time_window(std::string_view text);

/// The input, variables, code and events of each step that ran or had an event in the window. If
/// there is none, the error names the nearest steps.
std::expected<std::string, std::string> steps_text(const Trace& trace, TimeWindow window,
                                                   const Screen& screen);

/// The same for one step, by its position in the trace.
std::string step_text(const Trace& trace, std::size_t position, const Screen& screen);

}  // namespace raft
