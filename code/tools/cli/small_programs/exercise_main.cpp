// The programs raft-check-sheet and raft-check-scenario. Only the tutor calls them.

#include <string_view>

#include "sim/tutor/judge.h"
#include "tools/cli/commands/exercise_file.h"
#include "tools/cli/console/program_errors.h"
#include "tools/cli/console/refuse.h"

int main(int argc, char** argv) {
  if (argc != 3 || std::string_view(argv[1]) != "exercise") {
    return raft::refuse("this program has only the command 'exercise FILE'; use ./learn exercise");
  }
  return raft::run_reporting_errors(
      [&] { return raft::print_exercise_result(argv[2], raft::tutor::judged); });
}
