#pragma once
/// @file
/// A trace's recorded steps, ready for a page to draw. The JSON object has these arrays, which
/// refer to each other's elements by position, so that nothing is stored twice:
///
///     steps      [[sequence number of an event, ...], input, state, path]
///     timers     for each step, [`ticks` before it, `election_timeout` after it]
///     inputs     [heading, [value, ...]]
///     states     [value, ...]
///     values     [name, text], or [name, before, after]
///     paths      [function, ...]
///     functions  {name, file, line, marks, labels: {line: text}, folded}
///     files      {name, path, lines: {line: text}}
///
/// `marks` has a LineState (rendering/code_listing.h) for each line from `line` on. A page carries
/// the script that reads this format, so it is not versioned.

#include <cstdint>
#include <string>

#include "trace/event.h"

namespace raft {

/// The steps that have events, or "null" if the trace has no recording.
/// @param event  a sequence number, to get only that event's step; 0 for all steps
std::string steps_json(const Trace& trace, std::uint64_t event = 0);

}  // namespace raft
