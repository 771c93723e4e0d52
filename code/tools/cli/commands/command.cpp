#include "tools/cli/commands/command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <system_error>

#include "tools/cli/files/installation.h"

namespace raft {

CLI::Validator whole_number() {
  return {[](const std::string& text) -> std::string {
            std::uint64_t number = 0;
            const char* end = text.data() + text.size();
            const auto read = std::from_chars(text.data(), end, number);
            if (read.ec == std::errc() && read.ptr == end) return "";
            return fmt::format("'{}' is not an integer from 0 to {}", text, ~std::uint64_t{0});
          },
          ""};
}

CLI::Validator one_of(std::vector<std::string> words) {
  return {[words = std::move(words)](const std::string& text) -> std::string {
            if (std::find(words.begin(), words.end(), text) != words.end()) return "";
            return fmt::format("unknown value '{}'; choose from {}", text, fmt::join(words, ", "));
          },
          ""};
}

void add_mine_option(CLI::App& command) {
  const auto reject = [](const std::string& /*folder*/) {
    return "to compile your code, run this command through ./learn in the book's repository";
  };
  const char* const in_repository =
      "Run your own code, from this folder or my/database;\n"
      "--mine=FOLDER names another (docs/your-program.md).\n"
      "run, campaign and shell also take exercise 15c's folder";
  const char* const installed = "Run your own code; only in the book's repository";
  command.add_flag("--mine")
      ->description(data_directory() ? installed : in_repository)
      ->check(CLI::Validator(reject, ""));
}

void add_node_choice(CLI::App& command, NodeChoice& choice) {
  command
      .add_option("--node", choice.node,
                  "Version of Raft to run; see 'raft nodes'\n"
                  "(default: the scenario's node, or else \"raft\")")
      ->type_name("NAME");
  command.add_option("--without", choice.without, "Disable this rule of the node; can be repeated")
      ->join(',')
      ->type_name("RULE");
  command.add_option("--bug", choice.bug, "Run a node with a known bug; see 'raft bugs'")
      ->type_name("BUG");
}

}  // namespace raft
