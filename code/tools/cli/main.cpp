/// @file
/// The program `raft`: its commands, and what it returns. What each command takes is in
/// the files of cli/commands.

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <string>
#include <vector>

#include "tools/cli/commands/command.h"
#include "tools/cli/commands/command_line.h"
#include "tools/cli/console/shell_word.h"
#include "tools/cli/files/installation.h"
#include "tools/cli/processes/tutor_process.h"

namespace raft {
namespace {

// ---- the words of the help

constexpr const char* examples =
    R"(A scenario is a text file that scripts a run: timeouts, messages, crashes and
the expected results. A node is the version of Raft that the simulated servers
run. A rule is a part of a node that you can disable, to see why Raft needs it.
The plain-* nodes run the code that chapters 2 to 10 explain.

Start with these{}:
  raft demo 2
      Watch a cluster elect a leader.
  raft run diagrams/02-election/basic-election.raft
      Run a scenario and show what each server does.
  raft shell --node plain-safety
      Control a cluster yourself, one statement at a time.
  raft explore --node plain-safety --without election-restriction
      Disable a rule and find the shortest run that loses a committed entry.
  raft campaign --node plain-membership --seeds 100
      Test the plain Raft with 100 random runs full of faults.
  raft nodes
      List the nodes and their rules.

'raft COMMAND --help' describes a command and gives examples.
{}
Exit codes:
  0    Success.
  1    A violation was found.
  2    The input is not valid.
  3    A search reached its limit without a verdict.
  4    The program failed, for example by running out of memory.
  130  The command was interrupted.

docs/exit-codes.md gives the details for each command and the input limits.)";

constexpr const char* about_installed_files = R"(
The book's scenarios are installed, and a path such as diagrams/02-election
works in any directory. If it does not exist there, it is read from
{}.
)";

std::string footer() {
  const auto& data = data_directory();
  if (!data) return fmt::format(examples, ", in the root of the repository", "");
  return fmt::format(examples, "", fmt::format(about_installed_files, data->string()));
}

void add_commands(CLI::App& app, Chosen& chosen) {
  app.footer(footer());
  add_demo(app, chosen);
  add_run(app, chosen);
  add_shell(app, chosen);
  add_matrix(app, chosen);
  add_campaign(app, chosen);
  add_bugs(app, chosen);
  add_explore(app, chosen);
  add_check(app, chosen);
  add_logs(app, chosen);
  add_judge(app, chosen);
  add_exercise(app, chosen);
  add_own_raft(app, chosen);
  add_trace(app, chosen);
  add_nodes(app, chosen);
  add_wal(app, chosen);
}

// An unpacked archive is usually not on PATH, so suggested commands repeat the path that was typed.
void remember_typed_name(const std::string& name) {
  if (!data_directory() || !name.contains('/')) return;
  ::setenv("RAFT_PROGRAM_NAME", shell_word(name).c_str(), /*overwrite=*/0);
}

int run_program(int argc, char** argv) {
  const std::vector<std::string> arguments(argv + std::min(argc, 1), argv + argc);
  if (argc > 0) remember_typed_name(argv[0]);
  if (is_tutor_command(arguments)) return run_tutor(arguments);
  return run_command_line(arguments, add_commands);
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  return raft::run_main([&] { return raft::run_program(argc, argv); });
}
