// Linked in place of the checks that run a scenario.

#include "sim/tutor/exercise_json.h"
#include "tools/cli/small_programs/needs_full_program.h"

namespace raft::tutor {

Verdict simulated_verdict(const std::string& /*mine*/, const Json& /*exercise*/) {
  exit_needing_full_program();
}

}  // namespace raft::tutor
