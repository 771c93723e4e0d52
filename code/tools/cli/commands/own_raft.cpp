// `raft own-raft`: grades a Raft that is written in any language.

#include <fmt/format.h>

#include "tools/cli/commands/command.h"
#include "tools/cli/commands/pipe_grader.h"

namespace raft {
namespace {

struct OwnRaftOptions : PipeGraderOptions {
  Screen screen = {};
};

int own_raft_command(const OwnRaftOptions& options) {
  if (!options.level && !options.drawn && !options.scenario) {
    return refuse("expected '--level NUMBER', '--drawn SEED' or a scenario file");
  }
  if (options.pipe.command.empty()) return refuse("--command is empty; name your program");
  return grade_through_pipe(options);
}

constexpr const char* own_raft_examples =
    R"(The command must speak the JSON-lines protocol that the book specifies in
"Your own Raft: the protocol". It runs in a shell, with your permissions.
The result of --level is text on a terminal. Otherwise it is JSON lines, as
is the result of --drawn; the last line has the verdict.

Examples:
  raft own-raft --command "python3 raft.py" --level 3
      Grade one level.
  raft own-raft --command "node raft.js" failed.raft --trace run.html
      Run one scenario on your servers, and write a replay.

Exit codes: 0 passed; 1 failed; 2 bad input; 3 no verdict.)";

}  // namespace

void add_own_raft(CLI::App& app, Chosen& chosen) {
  const auto options = std::make_shared<OwnRaftOptions>();
  CLI::App& command = *app.add_subcommand("own-raft", "Grade your own Raft, in any language");
  command.footer(own_raft_examples);
  const auto add_limit = [&](const char* name, auto& value, const char* unit, const char* help) {
    constexpr unsigned max_limit = 1'000'000;
    return command.add_option(name, value, fmt::format("{} (default: {})", help, value))
        ->check(whole_number())
        ->check(CLI::Range(1U, max_limit).description(""))
        ->type_name(unit);
  };
  CLI::Option* const scenario = command.add_option("FILE", options->scenario, "Scenario to run");
  command.add_option("--command", options->pipe.command, "Shell command that starts your program")
      ->required()
      ->type_name("COMMAND");
  CLI::Option* const level =
      command.add_option("--level", options->level, "Grade this level, from 1 to 24")
          ->type_name("N")
          ->excludes(scenario);
  command.add_option("--drawn", options->drawn, "Run one seed of the fuzzer")
      ->type_name("SEED")
      ->excludes(scenario, level);
  command.add_option("--trace", options->trace_file, "Write the scenario's trace to this file")
      ->type_name("FILE")
      ->needs(scenario);
  add_limit("--seeds", options->seeds, "N", "Number of fuzzer runs in level 16");
  add_limit("--timeout", options->pipe.reply_seconds, "SECONDS", "Time limit for each reply");
  add_limit("--memory", options->pipe.memory_mib, "MIB", "Limit on your program's memory");
  choose(command, chosen, options, own_raft_command);
}

}  // namespace raft
