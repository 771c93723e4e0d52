#pragma once
/// @file
/// Runs a scenario on a reader's servers with every step checked, and explains a failure.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "failure_cause.h"
#include "sim/scenario/scenario_run.h"
#include "step_checker.h"

namespace raft {

/// A level that requires every rule.
inline constexpr unsigned all_rules_level = 24;

/// A run, and the steps in it that broke a rule.
class CheckedRun {
 public:
  /// Runs the scenario. Only the strict rules that `level` requires can fail it.
  CheckedRun(Scenario scenario, const ScenarioOverrides& overrides, unsigned level);

  const ScenarioRun& run() const { return run_; }
  /// Whether a step broke one of those rules.
  bool faulty() const { return fault_.has_value(); }
  bool failed() const { return faulty() || !run_.failures().empty(); }
  /// Whether all that went wrong is that a search stopped at its limit.
  bool undecided() const { return !faulty() && run_.undecided(); }
  /// Why the run failed, in lines of at most 80 columns: the faulty step if there is one, and the
  /// violated invariant or the unmet expectation.
  std::string report() const;
  /// Only the part about steps; empty if the run passed or no step is to blame.
  std::string step_report() const;
  /// What the report blames. Call it only if the run failed.
  FailureCause cause() const;

 private:
  struct TimedFault {
    StepFault fault;
    VirtualTime at;
    std::size_t line;
  };

  static std::string describe(const char* opening, const TimedFault& timed);
  const TimedFault* possible_cause() const;
  std::string symptom_report() const;
  std::string safety_violation() const;

  ScenarioRun run_;
  std::optional<TimedFault> fault_;   // the first that fails the run
  std::vector<TimedFault> suspects_;  // other faults before the first failure
  std::string servers_;               // their states at the first failure
  bool skipped_no_op_ = false;        // before that failure, even if the level doesn't require one
};

/// The comment that records in a saved scenario which level's rules apply.
std::string level_comment(unsigned level);
/// The level that this comment names in a scenario's text, or all_rules_level.
unsigned level_in(std::string_view scenario_text);

}  // namespace raft
