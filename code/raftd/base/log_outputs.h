#pragma once
/// @file
/// The streams and files that log lines are written to.
///
/// A full pipe or a hung disk must not stop the member, so each output has its own thread and a
/// bounded queue. An output drops the lines that it cannot take, and later reports their number.

#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace raft::service {

/// Replaces standard error with these targets. Call it once, before starting a thread. On an error,
/// which names the file, nothing changes.
/// @param targets  "stdout"; "stderr", "default" or "systemd/journal", which all mean standard
///                 error; or the path of a file to append to
std::expected<void, std::string> open_log_outputs(const std::vector<std::string>& targets);

/// Writes the text to each target. It waits up to 50 ms for that, so that a crash normally loses no
/// line, but does not wait again for a target that has fallen behind. Before open_log_outputs(), it
/// writes to standard error and may block. Thread-safe.
void write_to_log_outputs(std::string_view text);

/// Waits up to a second for the queued lines. Call it before the process exits. Thread-safe.
void flush_log_outputs();

}  // namespace raft::service
