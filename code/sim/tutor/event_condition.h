#pragma once
/// @file
/// Checks an exercise's `happened` and `never` conditions against a trace.

#include <optional>
#include <string>

#include "analysis/trace/event.h"
#include "sim/tutor/task.h"

namespace raft::tutor {

/// Returns what the trace shows instead, or nothing if it meets the condition.
std::optional<std::string> event_mismatch(const Trace& trace, const Condition& condition);

}  // namespace raft::tutor
