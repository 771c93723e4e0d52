#pragma once
/// @file
/// Exchanges lines with a reader's program in lockstep, within limits on time, output and memory.

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

#include "child_process.h"
#include "stopwatch.h"
#include "tools/cli/commands/pipe_grader.h"

namespace raft {

/// A program has broken the protocol.
struct BadProgram {
  std::string report;
  bool hung = false;
};

/// One running program. What it writes to stderr is escaped and passed on. Not thread-safe.
class LinePipe {
 public:
  explicit LinePipe(PipeSettings settings);
  ~LinePipe();

  /// Sends a line and returns the reply, both without the newline. Throws BadProgram.
  std::string exchange(const std::string& line);

 private:
  using Clock = std::chrono::steady_clock;

  bool wait_and_transfer(std::string_view& unsent);
  void read_stderr();
  void show_stderr(std::size_t size);
  void check_output();
  void check_usage();
  std::string take_reply();
  [[noreturn]] void fail_on_exit();
  [[noreturn]] void fail(std::string_view problem, const std::string& details = "",
                         bool hung = false) const;

  PipeSettings settings_;
  ChildProcess child_;
  std::string input_, previous_input_;
  std::string stdout_, stderr_;  // read, but not passed on yet
  std::size_t stderr_in_step_ = 0;
  bool stdout_open_ = true, stderr_open_ = true;
  Stopwatch stopwatch_;  // of the current reply
  Clock::time_point sampled_ = Clock::now();
};

}  // namespace raft
