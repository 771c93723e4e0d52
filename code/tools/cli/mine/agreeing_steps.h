#pragma once
/// @file
/// A sample of the steps in which both programs did the same. It shows which of the reader's
/// functions usually does which job.

#include <set>
#include <string>
#include <vector>

#include "tools/cli/mine/step_comparison.h"

namespace raft::mine {

/// Both servers before a call.
struct AgreeingStep {
  ServerInput input;
  ServerCopy yours;
  ServerCopy books;
};

/// Keeps the first step with each combination of input, changed variables and messages.
class AgreeingSteps {
 public:
  /// Ignores a step with a harmful difference.
  void add(const ComparedStep& step, const std::vector<Difference>& differences,
           const ServerCopy& yours_before, const ServerCopy& books_before);
  const std::vector<AgreeingStep>& all() const { return steps_; }

 private:
  std::set<std::set<std::string>> kinds_;
  std::vector<AgreeingStep> steps_;
};

}  // namespace raft::mine
