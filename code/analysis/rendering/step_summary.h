#pragma once
/// @file
/// The events and the values that are shown with a recorded step.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "analysis/rendering/code_listing.h"
#include "analysis/trace/recorded_step.h"

namespace raft {

/// For each of the trace's steps, the sequence numbers of its events: the delivery of its message,
/// and what the server did in response. An event belongs to one step at most.
std::vector<std::vector<std::uint64_t>> events_by_step(const Trace& trace);

/// For example, "S2 receives RequestVote from S3".
std::string step_heading(const RecordedStep& step);

/// A variable before and after a step.
struct ShownVariable {
  const char* name;
  std::string before;
  std::string after;
};

/// For each of the step's variables, whether its code reads it. This searches the code, so keep the
/// result for other steps with the same path.
std::vector<bool> variables_read(const RecordedStep& step, const CodeListing& listing);

/// The variables that trace.steps[position] changed, and then the others that its code read.
/// Without code, that is all of them.
std::vector<ShownVariable> shown_variables(const Trace& trace, std::size_t position,
                                           const std::vector<bool>& read);

}  // namespace raft
