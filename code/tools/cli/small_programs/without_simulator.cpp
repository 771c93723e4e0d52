// Linked in place of the checks that run a scenario.

#include "cli/small_programs/needs_full_program.h"
#include "tutor/exercise_json.h"

namespace raft::tutor {

Verdict simulated_verdict(const std::string& /*mine*/, const Json& /*exercise*/) {
  exit_needing_full_program();
}

}  // namespace raft::tutor
