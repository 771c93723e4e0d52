// The program raft-logs, which has only the command `logs`. The command line of the other programs
// would make it wait for the simulator.

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "tools/cli/commands/command_line.h"
#include "tools/cli/console/as_typed.h"
#include "tools/cli/console/exit_code.h"
#include "tools/cli/console/program_errors.h"
#include "tools/cli/console/refuse.h"
#include "tools/cli/console/screen.h"
#include "tools/cli/files/whole_file.h"
#include "tools/cli/processes/die_with_parent.h"

namespace raft {
namespace {

int run_logs(int argc, char** argv) {
  CLI::App app("", "raft");
  app.require_subcommand(1);
  app.get_formatter()->column_width(25);
  app.get_formatter()->label("TEXT", "");
  app.get_formatter()->label("Positionals", "Arguments");
  app.set_help_flag("-h,--help", "Show this help");
  Chosen chosen;
  add_logs(app, chosen);
  try {
    app.parse(argc, argv);
  } catch (const CLI::CallForHelp&) {
    fmt::print("{}", as_typed(app.help()));
    return exit_good;
  } catch (const CLI::ExtrasError& error) {
    return refuse(
        fmt::format("{}\nPut the logs in quotes. Run 'raft logs --help' for usage.", error.what()));
  } catch (const CLI::ParseError& error) {
    return refuse(fmt::format("{}\nRun 'raft logs --help' for usage.", error.what()));
  }
  return chosen(Screen{});
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  raft::die_with_parent();  // ./learn waits for the exit code, and may be killed meanwhile
  raft::clean_up_when_interrupted();
  return raft::run_reporting_errors([&] { return raft::run_logs(argc, argv); });
}
