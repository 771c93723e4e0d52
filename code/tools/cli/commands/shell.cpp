// `raft shell`: the scenario language, typed line by line.

#include "tools/cli/console/shell.h"

#include <fmt/format.h>

#include <cstdio>

#include "analysis/text/counted.h"
#include "sim/simulation/catalogue.h"
#include "sim/simulation/step_scope.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/console/line_reader.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/files/input_limit.h"
#include "tools/cli/files/installation.h"

namespace raft {
namespace {

struct ShellOptions {
  NodeChoice node = {};  // raft, if nothing is said
  unsigned servers = 3;
  std::uint64_t seed = 1;
  Screen screen = {};
};

void greet(const ShellOptions& options, const NodeType& node) {
  const std::string text = fmt::format(
      "Simulating {} with node {}, seed {}.\n"
      "The cluster advances only when you enter a statement. Try 'timeout S1'.\n"
      "'help' lists the statements,{} and Ctrl-D exits.\n",
      counted(options.servers, "server"), to_string(node), options.seed,
      LineReader::has_completion() ? " Tab completes a word," : "");
  fmt::print("{}", fitted(options.screen, text));
}

int shell_command(const ShellOptions& options) {
  const auto node = chosen_node(options.node, default_node_name());
  if (!node) return refuse(node.error());
  if (const auto used = use_reader_program(**node); !used) return refuse(used.error());
  record_steps = true;  // the user may ask for a replay at any time
  StageSetup setup;
  setup.node = *node;
  setup.servers = options.servers;
  setup.seed = options.seed;

  Shell* session = nullptr;
  LineReader reader("raft> ",
                    [&session](const std::string& half) { return session->complete(half); });
  Shell begun(setup, options.screen, reader.interactive() ? "(typed)" : "(standard input)");
  session = &begun;
  if (reader.interactive()) greet(options, **node);

  bool understood = true;
  while (const auto line = reader.next()) {
    const ShellReply reply = session->enter(*line);
    if (reply.kind == ShellReply::Kind::ended) break;
    const bool bad = reply.kind == ShellReply::Kind::bad;
    understood = understood && !bad;
    if (bad) std::fflush(stdout);
    fmt::print(bad ? stderr : stdout, "{}", with_installed_paths(reply.text));
  }
  if (reader.interactive()) return exit_good;
  if (reader.too_large()) {
    return refuse(fmt::format("standard input is too large: a script can have at most {} MiB",
                              max_shell_script_bytes >> 20));
  }
  if (!understood) return exit_bad_input;
  if (session->undecided()) return exit_unknown;
  return session->passed() ? exit_good : exit_failed;
}

// ---- its words and options

constexpr const char* shell_examples =
    R"(The shell accepts the same statements as a scenario file. Enter 'help' to list
them. In a build with GNU Readline, Tab completes a word, and the up arrow
recalls earlier lines.

A first session, after 'raft shell --node plain-safety':
  timeout S1          Make S1 start an election.
  flights             List the messages in flight.
  deliver             Deliver the vote requests.
  deliver             Deliver the votes. S1 becomes leader.
  propose S1 x=1      Send a command to the leader.
  run 100ms           Advance the clock.
  show                Show each server's state.
  undo                Undo the last statement.
  save my.raft        Save the session, to replay with 'raft run my.raft'.

To run a script: raft shell < lines.txt

Exit codes for a script: 0 success; 1 an expectation failed or an invariant was
violated; 2 a line was not valid; 3 an 'expect linearizable' was undecided.)";

}  // namespace

void add_shell(CLI::App& app, Chosen& chosen) {
  const auto options = std::make_shared<ShellOptions>();
  CLI::App& command = *app.add_subcommand("shell", "Control a simulated cluster interactively");
  command.footer(shell_examples);
  add_node_choice(command, options->node);
  add_mine_option(command);
  command.add_option("--servers", options->servers, "Initial number of servers (default: 3)")
      ->check(whole_number() & CLI::Range(1, 64).description(""))
      ->type_name("N");
  command.add_option("--seed", options->seed, "Seed for the random number generator (default: 1)")
      ->check(whole_number())
      ->type_name("N");
  choose(command, chosen, options, shell_command);
}

}  // namespace raft
