#pragma once
/// @file
/// Forwarding header: new code should include scenario/why_it_broke.h.

#include <string>

#include "cli/console/node_choice.h"
#include "cli/console/shell_word.h"
#include "scenario/why_it_broke.h"
#include "simulation/scenario.h"

namespace raft {

struct Asked {
  std::string file = {};
  std::string trace_file = {};
  bool other_node = false;
  bool other_seed = false;
};

inline std::string why_it_broke(const ScenarioRun& run, const Asked& asked) {
  const StageSetup& setup = run.stage().setup();
  std::string replay = "raft run " + shell_word(asked.file);
  if (asked.other_node) replay += node_as_options(*setup.node);
  if (asked.other_seed) replay += " --seed " + std::to_string(setup.seed);
  return why_it_broke(
      run, ReportContext{.run = asked.file, .replay = replay, .trace = asked.trace_file});
}

}  // namespace raft
