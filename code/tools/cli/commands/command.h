#pragma once
/// @file
/// What the program can do, one file a command: its work, the words of its help, and what it takes.
/// Each writes its result to standard output and what is wrong to standard error, and returns the
/// program's exit code (cli/console/exit_code.h).

#include <CLI/CLI.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tools/cli/commands/command_line.h"
#include "tools/cli/console/exit_code.h"
#include "tools/cli/console/node_choice.h"
#include "tools/cli/console/refuse.h"
#include "tools/cli/console/screen.h"

namespace raft {

// ---- what several commands share

/// Once the parser has met `command`, what is to be done is `work`, with its options and the
/// screen.
template <class Options>
void choose(CLI::App& command, Chosen& chosen, std::shared_ptr<Options> options,
            int (*work)(const Options&)) {
  command.callback([&chosen, options = std::move(options), work] {
    chosen = [options, work](const Screen& screen) {
      options->screen = screen;
      return work(*options);
    };
  });
}

/// The options --node, --without and --bug.
void add_node_choice(CLI::App& command, NodeChoice& choice);

/// Describes --mine in the help. ./learn handles that option, so the program itself rejects it.
void add_mine_option(CLI::App& command);

/// Accepts an unsigned number of 64 bits.
CLI::Validator whole_number();

/// Accepts one of these words.
CLI::Validator one_of(std::vector<std::string> words);

}  // namespace raft
