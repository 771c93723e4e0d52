#include "tools/cli/console/why.h"

#include "tools/cli/console/book_comparison.h"
#include "tools/cli/console/diagnosis_text.h"
#include "tools/cli/console/reader_program.h"

namespace raft {

std::expected<void, std::string> check_why(const WhyRequest& why) {
  if (why.time) return {};
  const auto& program = reader_program();
  if (!program) {
    return std::unexpected("--why difference compares your program with the book's; add --mine");
  }
  if (program->compare != nullptr) return {};
  return std::unexpected("there is no comparison, because " + program->why_not_compared +
                         ".\nAdd --trace run.html instead, and work backward from the failure.");
}

std::expected<std::string, std::string> why_text(const WhyRequest& why, const Scenario& scenario,
                                                 const Trace& trace, bool crashed,
                                                 std::optional<FirstDifference> difference,
                                                 const Screen& screen) {
  if (why.time) return steps_text(trace, *why.time, screen);
  if (!difference && !crashed) {
    difference = difference_in_scenario(scenario, trace, FailedRun::Failure::none);
  }
  if (difference) {
    Trace shown = trace;
    add_idle_ticks(shown, *difference);
    return step_text(shown, difference->step, screen) + "\n" + difference_text(*difference, screen);
  }
  if (!crashed || trace.steps.empty()) {
    return "There is no difference: given the same state, the book's program takes the same "
           "steps.\n";
  }
  return step_text(trace, trace.steps.size() - 1, screen) +
         "\nThere is no difference before this step, which your program does not finish.\n";
}

}  // namespace raft
