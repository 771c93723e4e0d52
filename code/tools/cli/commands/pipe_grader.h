#pragma once
/// @file
/// Grades a reader's program that speaks the protocol of exercises/own-raft/protocol.md.
/// exercises/own-raft/pipe/ has the implementation.

#include <cstdint>
#include <optional>
#include <string>

namespace raft {

struct PipeSettings {
  std::string command = {};
  unsigned reply_seconds = 10;  ///< the first reply may take six times as long
  unsigned memory_mib = 2048;
  bool show_stderr = true;
};

/// The options of `raft own-raft`. Exactly one of `level`, `drawn` and `scenario` is set.
struct PipeGraderOptions {
  PipeSettings pipe = {};
  std::optional<std::string> level = {};
  std::optional<std::string> drawn = {};
  std::optional<std::string> scenario = {};
  std::string trace_file = {};
  std::uint64_t seeds = 100;  ///< of the fuzzer in level 16
};

/// Writes the report and returns the exit code. If the program breaks the protocol, this reports
/// that and exits. Call it at most once.
int grade_through_pipe(const PipeGraderOptions& options);

}  // namespace raft
