#pragma once
/// @file
/// The state of one run of a compared test. Each run has its own process.

#include <cstddef>
#include <functional>
#include <optional>
#include <string>

#include "tools/cli/mine/compare/unfinished_step.h"
#include "tools/cli/mine/difference_groups.h"

namespace raft::mine {

/// How far a run has come, in calls. The parent process reads this, even after a crash.
struct TestProgress {
  std::size_t finished_calls = 0;
  std::size_t calls_before_case = 0;  ///< before the latest case
  bool is_in_call = false;            ///< the call after the finished ones has begun
};

/// What WatchedCall does in this process, and what it has found.
struct TestRun {
  static TestRun current;

  unsigned chapter = 0;
  TestProgress* progress = nullptr;
  std::optional<TestProgress> failure = {};  ///< from an earlier run; without it, this only counts
  std::function<void()> on_failure = {};     ///< called after the last call; must not return

  RunDifferences in_failing_case = {};
  RunDifferences in_earlier_cases = {};
  /// The call in which the test crashed or did not stop, if the book's program can run it.
  std::optional<UnfinishedStep> unfinished = {};

  std::size_t calls = 0;
  std::size_t open_calls = 0;
  std::size_t servers = 0;
  std::size_t comparisons = 0;  ///< in the failing case
  std::size_t harmful_steps = 0;
  bool runs_copy = false;
  bool skips_calls = false;
};

/// The report of `./learn verify` for a test.
struct TestFailure {
  std::string report;
  bool names_a_choice = false;  ///< another design may be correct
  bool did_not_return = false;  ///< it crashed or did not stop
};

/// The test that was compiled with the reader's code (readers_test.h.in).
struct ReadersTest {
  unsigned chapter = 0;  ///< of the reader's program
  /// Runs it in a child process. Null if there is no such test, or if it starts a whole program.
  std::optional<TestFailure> (*run)() = nullptr;
};
ReadersTest readers_test();

}  // namespace raft::mine
