// The programs raft-demo and raft-all-demos, which have only the command `demo`.

#include <string>
#include <vector>

#include "tools/cli/commands/command_line.h"

namespace {

// The short form `raft-demo [TRACE_FILE] [--no-wait]` runs demo 6.
std::vector<std::string> expand_short_form(std::vector<std::string> arguments) {
  if (!arguments.empty() && arguments[0] == "demo") return arguments;
  if (!arguments.empty() && !arguments[0].starts_with('-')) {
    arguments.insert(arguments.begin(), {"--trace-all", "--trace"});
  }
  arguments.insert(arguments.begin(), {"demo", "6"});
  return arguments;
}

}  // namespace

int main(int argc, char** argv) {
  return raft::run_main([&] {
    return raft::run_command_line(expand_short_form({argv + 1, argv + argc}), raft::add_demo);
  });
}
