// The program `raft-demo`: the cluster demo of chapter 6 and nothing else. It needs less than half
// of the code in `raft`, so a new reader sees a cluster sooner.
//
//   raft-demo [TRACE_FILE] [--no-wait]
//
// is the same as: raft demo 6 [--trace TRACE_FILE --trace-all] [--no-wait]

#include <cstdio>
#include <string>
#include <string_view>

#include "cli/commands/demos.h"
#include "cli/console/exit_code.h"
#include "cli/console/program_errors.h"
#include "cli/console/refuse.h"
#include "cli/console/screen.h"
#include "cli/files/trace_file.h"
#include "cli/files/whole_file.h"

namespace raft {
namespace {

int run_first_demo(const std::string& trace_file, bool wait) {
  if (!trace_file.empty()) {
    if (const auto checked = check_trace_file(trace_file); !checked) return refuse(checked.error());
  }
  Telling telling({.screen = standard_output(ColourChoice::automatic),
                   .trace_file = trace_file,
                   .trace_all = true,
                   .wait = wait});
  return demo_cluster(telling);
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  const bool no_wait = argc > 1 && std::string_view(argv[argc - 1]) == "--no-wait";
  if (no_wait) --argc;
  if (argc > 2 || (argc == 2 && argv[1][0] == '-')) {
    std::fputs(
        "usage: raft-demo [TRACE_FILE] [--no-wait]\n"
        "For other demos and options, use 'raft demo'.\n",
        stderr);
    return raft::exit_bad_input;
  }
  raft::clean_up_when_interrupted();
  return raft::run_reporting_errors(
      [&] { return raft::run_first_demo(argc == 2 ? argv[1] : "", !no_wait); });
}
