#include "tools/cli/commands/command_line.h"

#include <fmt/format.h>

#include <cstdio>

#include "analysis/text/nearest_word.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/console/as_typed.h"
#include "tools/cli/console/program_errors.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/files/installation.h"
#include "tools/cli/files/whole_file.h"

namespace raft {
namespace {

constexpr const char* about =
    R"(Run Raft clusters in a simulator, inject faults, and check the results.)";

void configure_parser(CLI::App& app) {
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

}  // namespace

int run_command_line(const std::vector<std::string>& arguments,
                     void (*add_commands)(CLI::App& app, Chosen& chosen)) {
  CLI::App app(about, "raft");
  std::string colour = "auto";
  Chosen chosen;
  add_colour(app, colour);
  configure_parser(app);
  add_commands(app, chosen);
  try {
    app.parse(std::vector(arguments.rbegin(), arguments.rend()));  // CLI11 takes them in reverse
  } catch (const CLI::ParseError& error) {
    return explain(app, error);
  }
  if (!chosen) {
    fmt::print(stderr, "{}", help_of(app));
    return exit_bad_input;
  }
  return chosen(standard_output(colour_choice(colour)));
}

int run_main(const std::function<int()>& program) {
  clean_up_when_interrupted();
  if (!reader_program()) return run_reporting_errors(program);
  // Catching an exception would lose the reader's line that threw it.
  const int code = program();
  return run_reporting_errors([code] { return code; });
}

}  // namespace raft
