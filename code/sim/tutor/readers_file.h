#pragma once
/// @file
/// A scenario that a reader has written, and what the program says of it.

#include <expected>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario_run.h"
#include "sim/tutor/verdict.h"

namespace raft::tutor {

/// The text, and the name under which its reader knows it.
struct ReadersFile {
  std::string name = {};
  std::string text = {};
  std::string replay = {};  ///< the command that runs it; "" where there is none to type
};

/// Why the scenario is not tried at all, or "": too much time would pass in it, and a page that
/// tries it would stand still for as long.
std::string too_long(const Scenario& scenario);

/// The mistakes, each as the program shows it.
std::vector<Remark> told(std::span<const Diagnostic> mistakes);
/// What was wrong with a run, the same way. `options` are those with which to run it again.
std::vector<Remark> told(const ScenarioRun& run, const ReadersFile& mine,
                         std::string_view options = "");

/// Not solved, for this reason, of which the program says more.
Verdict not_yet(std::string why, std::vector<Remark> told);

}  // namespace raft::tutor
