// The programs raft-run and raft-run-mine, which have the commands `demo` and `run`.

#include "tools/cli/commands/command_line.h"
#include "tools/cli/processes/die_with_parent.h"

int main(int argc, char** argv) {
  raft::die_with_parent();  // ./learn waits for the exit code, and may be killed meanwhile
  const auto add_commands = [](CLI::App& app, raft::Chosen& chosen) {
    raft::add_demo(app, chosen);
    raft::add_run(app, chosen);
  };
  return raft::run_main(
      [&] { return raft::run_command_line({argv + 1, argv + argc}, add_commands); });
}
