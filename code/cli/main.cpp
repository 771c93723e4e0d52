/// @file
/// The program `raft`: its commands, and what it returns. What each command takes is in
/// the files of cli/commands.

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

#include "cli/commands/command.h"
#include "cli/console/as_typed.h"
#include "cli/console/program_errors.h"
#include "cli/console/reader_program.h"
#include "cli/console/refuse.h"
#include "cli/console/shell_word.h"
#include "cli/files/installation.h"
#include "cli/files/whole_file.h"
#include "cli/processes/tutor_process.h"
#include "text/nearest_word.h"

namespace raft {
namespace {

// ---- the words of the help

constexpr const char* about =
    R"(Run Raft clusters in a simulator, inject faults, and check the results.)";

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
  app.require_subcommand(0, 1);
  app.fallthrough();
  app.get_formatter()->column_width(25);
  app.get_formatter()->label("REQUIRED", "");
  app.get_formatter()->label("TEXT", "");
  app.get_formatter()->label("Positionals", "Arguments");
  app.get_formatter()->label("SUBCOMMAND", "COMMAND");
  app.group("Commands");  // inherited by each command, as its heading in the help
  app.set_help_flag("-h,--help", "Show this help");
  app.set_version_flag("--version", "raft " RAFT_VERSION, "Show the version");
  add_demo(app, chosen);
  add_run(app, chosen);
  add_shell(app, chosen);
  add_matrix(app, chosen);
  add_campaign(app, chosen);
  add_bugs(app, chosen);
  add_explore(app, chosen);
  add_check(app, chosen);
  add_judge(app, chosen);
  add_exercise(app, chosen);
  add_own_raft(app, chosen);
  add_trace(app, chosen);
  add_nodes(app, chosen);
  add_wal(app, chosen);
}

// Whether colours are used; the parser writes the user's choice into `colour`.
void add_colour(CLI::App& app, std::string& colour) {
  app.add_option("--colour,--color", colour, "Use color: auto, always or never (default: auto)")
      ->check(one_of({"auto", "always", "never"}))
      ->type_name("WHEN");
}

ColourChoice colour_choice(const std::string& colour) {
  if (colour == "always") return ColourChoice::always;
  return colour == "never" ? ColourChoice::never : ColourChoice::automatic;
}

// ---- what can go wrong

// The deepest command that was asked for, e.g. "raft run".
std::string called(const CLI::App& app) {
  const auto commands = app.get_subcommands();
  return commands.empty() ? "raft" : "raft " + commands.front()->get_name();
}

std::vector<std::string> command_names(const CLI::App& app) {
  std::vector<std::string> names;
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; })) {
    names.push_back(command->get_name());
  }
  return names;
}

int refuse_command(const CLI::App& app, const std::string& typed) {
  return refuse(fmt::format("unknown command '{}'; {}", typed, advice(typed, command_names(app))));
}

std::string help_of(const CLI::App& app) { return with_installed_paths(as_typed(app.help())); }

int explain(const CLI::App& app, const CLI::ParseError& error) {
  if (dynamic_cast<const CLI::CallForHelp*>(&error) != nullptr) {
    fmt::print("{}", help_of(app));
    return exit_good;
  }
  if (error.get_exit_code() == 0) return app.exit(error);  // --version
  const auto rest = app.remaining();
  if (app.get_subcommands().empty() && !rest.empty() && !rest.front().starts_with('-')) {
    return refuse_command(app, rest.front());
  }
  std::string message = error.what();
  if (!message.empty() && message.back() == '\n') message.pop_back();
  return refuse(fmt::format("{}\nRun '{} --help' for usage.", message, called(app)));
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
  CLI::App app(about, "raft");
  std::string colour = "auto";
  Chosen chosen;
  add_colour(app, colour);
  add_commands(app, chosen);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return explain(app, error);
  }
  if (!chosen) {
    fmt::print(stderr, "{}", help_of(app));
    return exit_bad_input;
  }
  return chosen(standard_output(colour_choice(colour)));
}

}  // namespace
}  // namespace raft

int main(int argc, char** argv) {
  raft::clean_up_when_interrupted();
  if (raft::reader_program()) {
    // Catching an exception would lose the reader's line that threw it.
    const int code = raft::run_program(argc, argv);
    return raft::run_reporting_errors([code] { return code; });
  }
  return raft::run_reporting_errors([&] { return raft::run_program(argc, argv); });
}
