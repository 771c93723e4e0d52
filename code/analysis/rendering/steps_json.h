#pragma once
/// @file
/// A trace's recorded steps, ready for a page to draw. The JSON object has these arrays, which
/// refer to each other's elements by position, so that nothing is stored twice:
///
///     steps      [[sequence number of an event, ...], input, state, path]
///     timers     for each step, [`ticks` before it, `election_timeout` after it]
///     silent     [position in the trace, number of `steps` before it, server, microseconds,
///                input, state, path]: the required steps that have no event
///     inputs     [heading, [value, ...]]
///     states     [value, ...]
///     values     [name, text], or [name, before, after]
///     paths      [function, ...]
///     functions  {name, file, line, marks, labels: {line: text}, folded}
///     files      {name, path, lines: {line: text}}
///
/// `marks` has a LineState (rendering/code_listing.h) for each line from `line` on. A page carries
/// the script that reads this format, so it is not versioned.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "analysis/trace/event.h"

namespace raft {

/// The steps that have events, or "null" if the trace has no recording.
/// @param event  a sequence number, to get only that event's step; 0 for all steps
/// @param required  positions in `trace.steps`, of steps to include even if they have no event
std::string steps_json(const Trace& trace, std::uint64_t event = 0,
                       std::span<const std::size_t> required = {});

}  // namespace raft
