#include "tools/cli/mine/line_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "tools/cli/mine/changed_lines.h"

namespace raft::mine {
namespace {

constexpr std::size_t max_lines = 6;
constexpr std::size_t max_helpers = 2;  // of one statement

// The variables that the tokens use, without members that follow a dot or a scope.
std::vector<std::string_view> unqualified_names(const SourceTokens& tokens) {
  std::vector<std::string_view> names;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const bool follows_scope = i > 1 && tokens[i - 1].text == ":" && tokens[i - 2].text == ":";
    const bool follows_dot = i > 0 && tokens[i - 1].text == ".";
    if (is_name(tokens[i]) && !follows_scope && !follows_dot) names.push_back(tokens[i].text);
  }
  return names;
}

// In the order in which they are worth showing. The last kind, such as last_index(), is not.
enum class HelperKind : std::uint8_t { test, lookup, one_line_test, one_line_lookup };

HelperKind helper_kind(const marks::Function& function) {
  using enum HelperKind;
  const std::string_view text = function.text;
  const bool is_test = text.substr(0, text.find('{')).contains("bool ");
  if (function.sites.size() > 1) return is_test ? test : lookup;
  if (!is_test) return one_line_lookup;
  const bool has_no_parameter = text.contains(function.name + std::string("()"));
  return has_no_parameter ? one_line_test : test;
}

}  // namespace

void LineList::add(const marks::Function& function, unsigned number, const std::string& reason) {
  const auto is_same = [&](const NamedLine& line) {
    return line.number == number && line.path == function.path;
  };
  if (lines_.size() == max_lines || std::ranges::any_of(lines_, is_same)) return;
  lines_.push_back(named_line(function, number, reason));
}

void LineList::add(std::size_t statement, const std::string& reason) {
  add(log_.function_of(statement), log_.statements[statement].line, reason);
}

void LineList::add_first(const marks::Function& function, const std::string& reason) {
  lines_.insert(lines_.begin(), named_line(function, function.line, reason));
}

void LineList::add_caller(std::size_t statement) {
  const StatementLog::Call& call = log_.calls[log_.owner_of(statement)];
  if (!call.caller || log_.dispatches(*call.caller)) return;
  add(*call.caller, fmt::format("Your {} called {} here:", log_.function_of(*call.caller).name,
                                call.function->name));
}

void LineList::add_condition(std::size_t statement) {
  for (std::size_t i = statement; i-- > 0;) {
    const StatementLog::Statement& earlier = log_.statements[i];
    if (earlier.call != log_.statements[statement].call || !earlier.outcome) continue;
    // A branch that ends in its own line decides nothing about a later one, unless it jumps.
    const SourceTokens tokens = log_.tokens_at(i);
    const bool jumps = mentions(tokens, "return") || mentions(tokens, "continue");
    const bool is_same_line = earlier.last_line == log_.statements[statement].line;
    const bool has_else = mentions(log_.tokens_at(statement), "else");
    if (tokens.back().text == ";" && !jumps && !is_same_line && !has_else) continue;
    add(i, fmt::format("Line {} ran after this condition was {}:", log_.statements[statement].line,
                       *earlier.outcome));
    return add_inputs(i);
  }
}

void LineList::add_inputs(std::size_t statement) {
  const std::vector<std::size_t> definitions = definitions_for(statement);
  if (!definitions.empty()) {
    add(definitions.front(),
        fmt::format("Line {} used a value from this line:", log_.statements[statement].line));
  }
  add_helpers(statement);
  const auto takes_argument = [&](std::size_t i) { return uses_parameter(i); };
  if (uses_parameter(statement) || std::ranges::any_of(definitions, takes_argument)) {
    add_caller(statement);
  }
}

void LineList::add_helpers(std::size_t statement, int depth) {
  std::vector<std::size_t> users = definitions_for(statement);
  users.push_back(statement);
  std::vector<std::size_t> results;
  for (std::size_t i = log_.calls.size(); i-- > 0;) {
    const auto& [function, caller, last, is_lambda] = log_.calls[i];
    if (is_lambda || !caller || !last || !std::ranges::contains(users, *caller)) continue;
    if (std::string_view(function->name).starts_with("operator")) continue;
    if (helper_kind(*function) == HelperKind::one_line_lookup) continue;
    const bool returns = mentions(log_.tokens_at(*last), "return");
    if (returns && !mentions(tokens_of(*function), "void")) results.push_back(*last);
  }
  std::ranges::stable_sort(results, {},
                           [&](std::size_t i) { return helper_kind(log_.function_of(i)); });
  results.resize(std::min(results.size(), depth > 1 ? max_helpers : 1));
  for (const std::size_t result : results) {
    const std::size_t user = *log_.calls[log_.statements[result].call].caller;
    add(result, fmt::format("Line {} called {}, which returned here:", log_.statements[user].line,
                            log_.function_of(result).name));
  }
  if (depth > 1 && !results.empty()) add_helpers(results.front(), depth - 1);
}

// For each local variable that the statement uses, the last line that set it. The latest is first.
std::vector<std::size_t> LineList::definitions_for(std::size_t statement) const {
  std::vector<std::string_view> names = unqualified_names(log_.tokens_at(statement));
  std::erase_if(names,
                [](auto name) { return std::ranges::contains(server_variable_names(), name); });
  std::vector<std::size_t> definitions;
  for (std::size_t i = statement; i-- > 0 && !names.empty();) {
    const StatementLog::Statement& earlier = log_.statements[i];
    // An `if` can share its line with an assignment, which is another statement and may not run.
    if (earlier.call != log_.statements[statement].call || earlier.outcome) continue;
    if (earlier.line == log_.statements[statement].line) continue;
    const SourceTokens tokens = log_.tokens_at(i);
    if ((mentions(tokens, "for") || mentions(tokens, "while")) && !earlier.is_loop) continue;
    const std::vector<std::string_view> present = unqualified_names(tokens);
    const auto is_set = [&](std::string_view name) {
      return std::ranges::contains(present, name) && assigns(tokens, name);
    };
    if (std::erase_if(names, is_set) > 0) definitions.push_back(i);
  }
  return definitions;
}

bool LineList::uses_parameter(std::size_t statement) const {
  return std::ranges::any_of(unqualified_names(log_.tokens_at(statement)), [&](auto name) {
    return has_parameter(log_.function_of(statement), name);
  });
}

}  // namespace raft::mine
