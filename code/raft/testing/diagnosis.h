#pragma once
/// @file
/// Explains a failed run. It tries one experiment for each cause, and shrinks the first that fails.

#include <chrono>
#include <optional>
#include <vector>

#include "raft/testing/experiment.h"
#include "raft/testing/fuzz.h"
#include "raft/testing/observations.h"

namespace raft::testing {

struct Diagnosis {
  Failure::Cause cause = Failure::Cause::unexplained;
  Experiment experiment = {};
  Difference difference = {};
};

/// Applies commands now, and again once the real clock has advanced.
class ClockTest {
 public:
  ClockTest(Laboratory laboratory, const std::vector<LoggedCommand>& commands);
  /// Waits until a second has passed since the constructor.
  std::optional<Diagnosis> finish();

 private:
  Laboratory laboratory_;
  std::vector<Experiment> experiments_;  // from short to long, since each attempt to shrink waits
  std::vector<Transcript> before_;
  std::chrono::steady_clock::time_point began_;
};

Diagnosis diagnose(Laboratory laboratory, const std::vector<LoggedCommand>& commands);

}  // namespace raft::testing
