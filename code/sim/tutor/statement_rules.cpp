#include "sim/tutor/statement_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "analysis/text/lines.h"
#include "sim/scenario/scenario_tokens.h"

namespace raft::tutor {
namespace {

// Disk faults that lose synced data, which is outside Raft's failure model.
constexpr auto losses_of_synced_data =
    std::to_array<std::string_view>({"lies", "loses", "reverts"});

// Whether it forges a message from the one server that may lie.
bool is_lie_of(std::string_view liar, const Said& said) {
  std::string joined;  // the arrow may have spaces around it
  for (const std::string_view word : said.words) joined += word;
  return joined.starts_with(fmt::format("forge{}->", liar));
}

// Why a `disk` statement is not allowed, or "".
std::string disk_refusal(const Task& task, const Said& said) {
  for (const std::string_view word : said.words) {
    if (std::ranges::count(losses_of_synced_data, word) == 0) continue;
    if (word == "lies" && task.disks_may_lie) continue;
    return fmt::format("Line {}: '{}' is not allowed here. Solve the exercise without it.",
                       said.line, word);
  }
  return "";
}

}  // namespace

std::vector<Said> statements_of(std::string_view scenario) {
  std::vector<Said> statements;
  std::size_t number = 0;
  for (std::string_view line : lines_of(scenario)) {
    ++number;
    if (line.ends_with('\r')) line.remove_suffix(1);
    // Split as the parser does, so that no spelling of a space hides a forbidden statement.
    std::vector<std::string> words;
    for (ScenarioToken& token : take_apart(line).tokens) words.push_back(std::move(token.value));
    if (words.size() > 2 && words[0] == "sometimes") words.erase(words.begin(), words.begin() + 2);
    if (!words.empty() && words[0] == "try") words.erase(words.begin());
    if (!words.empty()) statements.push_back({.line = number, .words = std::move(words)});
  }
  return statements;
}

std::string statement_refusal(const Task& task, std::string_view scenario) {
  for (const Said& said : statements_of(scenario)) {
    const std::string_view verb = said.words[0];
    if (verb == "forge" && !task.liar.empty()) {
      if (is_lie_of(task.liar, said)) continue;
      return fmt::format("Line {}: you have the key of {}, so you can forge only its messages.",
                         said.line, task.liar);
    }
    if (verb == "forge" || std::ranges::count(task.forbidden, verb) > 0) {
      return fmt::format("Line {}: '{}' is not allowed here. Solve the exercise without it.",
                         said.line, verb);
    }
    if (verb != "disk") continue;
    if (std::string refused = disk_refusal(task, said); !refused.empty()) return refused;
  }
  return "";
}

}  // namespace raft::tutor
