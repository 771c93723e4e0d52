#pragma once
/// @file
/// The HTML player: one file that plays a recorded run, from the file system, with nothing remote.
/// The page itself (code/web/player/, code/web/drawing/) is bundled into this program when it is
/// built; a trace is put into it here. Without JavaScript the file shows the sentences of the run.

#include <cstddef>
#include <expected>
#include <span>
#include <string>
#include <string_view>

#include "analysis/trace/event.h"

namespace raft {

/// The page without a trace: HTML with the places {{title}}, {{meta}}, {{sentences}}, {{trace}},
/// {{steps}} and {{diagnosis}}. Empty if the program was built without it, because esbuild was
/// missing.
std::string_view player_template();

/// The page that plays `trace`. The error is a sentence that says how to get the player.
/// @param diagnosis  the result of diagnosis_json()
/// @param required_steps  the positions in `trace.steps` that the diagnosis refers to
std::expected<std::string, std::string> player_page(
    const Trace& trace, std::string_view diagnosis = "null",
    std::span<const std::size_t> required_steps = {});

}  // namespace raft
