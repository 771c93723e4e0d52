#include "tools/cli/mine/book_code.h"

#include <algorithm>
#include <cctype>
#include <ranges>
#include <utility>

namespace raft::mine {
namespace {

bool is_untaken(const ListedLine& line) {
  return line.label.ends_with("no") && !line.label.contains("yes");
}

bool has_call(const SourceTokens& tokens, std::string_view function) {
  const SourceTokens call = {{function}, {"("}};
  return !std::ranges::search(tokens, call).empty();
}

bool acts_on(const SourceTokens& tokens, std::string_view name) {
  if (is_message_name(name)) return produces(tokens, name);
  return name == "respond" ? has_call(tokens, name) : writes_member(tokens, name);
}

// Adds the chain of each action that the chain's last function leads to.
void add_actions(std::vector<CallChain>& actions, CallChain chain, const CodeListing& books,
                 std::string_view name) {
  const ListedFunction& function = *chain.back().function;
  const bool is_recursive = std::ranges::count(chain, &function, &BookLine::function) > 1;
  for (; chain.back().line < function.lines.size(); ++chain.back().line) {
    const ListedLine& line = function.lines[chain.back().line];
    if (line.state != LineState::ran || is_untaken(line)) continue;
    const SourceTokens tokens = tokenize_source(line.text, 1);
    for (const ListedFunction& callee : books) {
      if (is_recursive || &callee == &function || callee.source->is_lookup) continue;
      if (callee.source->name == name || !has_call(tokens, callee.source->name)) continue;
      CallChain longer = chain;
      longer.push_back({&callee});
      add_actions(actions, std::move(longer), books, name);
    }
    const bool changes_elements = line.text.contains("for (auto& ") && mentions(tokens, name);
    if (acts_on(tokens, name) || changes_elements) actions.push_back(chain);
  }
}

// The same as acts_on(), also through the functions that the tokens call.
bool leads_to(const SourceTokens& tokens, std::string_view name, const ProgramSource& source,
              int depth) {
  if (acts_on(tokens, name)) return true;
  for (std::size_t i = 0; depth > 0 && i + 1 < tokens.size(); ++i) {
    if (!is_name(tokens[i]) || tokens[i + 1].text != "(") continue;
    if (tokens[i].text == "if" || tokens[i].text == "for" || tokens[i].text == "while") continue;
    for (const FunctionBody& callee : source.functions(tokens[i].text)) {
      for (const SourceStatement& statement : callee.statements) {
        if (leads_to(statement.tokens, name, source, depth - 1)) return true;
      }
    }
  }
  return false;
}

std::optional<BookGuard> guard_in(const ListedFunction& function, std::string_view name,
                                  const ProgramSource& source, int calls) {
  const std::optional<BookLine> exit = early_exit(function);
  std::optional<BookGuard> guard;
  std::optional<BookLine> condition;
  for (std::size_t i = 0; i < function.lines.size(); ++i) {
    const ListedLine& line = function.lines[i];
    if (line.label.contains("yes") || is_untaken(line)) condition = BookLine{&function, i};
    if (!condition || (line.state != LineState::skipped && !is_untaken(line))) continue;
    if (!leads_to(tokenize_source(line.text, 1), name, source, calls)) continue;
    if (exit && exit->line < i) return BookGuard{*exit, true, calls};
    if (!guard) guard = BookGuard{*condition, false, calls};
  }
  return guard;
}

}  // namespace

std::string BookLine::code() const {
  std::string_view text = function->lines[line].text;
  text = text.substr(0, text.find("  // ", text.find_first_not_of(' ')));
  return std::string(
      text.substr(0, text.find_last_not_of(' ') + 1).substr(text.find_first_not_of(' ')));
}

bool BookLine::shares_paragraph(std::size_t other) const {
  for (std::size_t i = std::min(line, other); i < std::max(line, other); ++i) {
    if (function->lines[i].text.empty()) return false;
  }
  return true;
}

bool BookLine::shares_inner_block(std::size_t other) const {
  const auto indent = [&](std::size_t i) { return function->lines[i].text.find_first_not_of(' '); };
  return (line + 1 == other || other + 1 == line) && indent(line) == indent(other) &&
         indent(line) > indent(0) + 2;
}

std::vector<CallChain> books_actions(const CodeListing& books, std::string_view name) {
  std::vector<CallChain> actions;
  for (const ListedFunction& outermost : books) {
    const bool may_act = &outermost == &books.front() || !outermost.incidental;
    if (actions.empty() && may_act) add_actions(actions, {{&outermost}}, books, name);
  }
  return actions;
}

std::vector<BookGuard> books_guards(const CodeListing& books, std::string_view name,
                                    const ProgramSource& source) {
  constexpr int max_calls = 3;
  std::vector<BookGuard> guards;
  for (const ListedFunction& function : std::views::reverse(books)) {
    std::optional<BookGuard> best;
    for (int calls = 0; calls <= max_calls && !function.source->is_lookup; ++calls) {
      const std::optional<BookGuard> guard = guard_in(function, name, source, calls);
      if (guard && (!best || (guard->returns && !best->returns))) best = guard;
    }
    if (best) guards.push_back(*best);
  }
  std::ranges::stable_sort(
      guards, {}, [](const BookGuard& guard) { return std::pair(!guard.returns, guard.calls); });
  // Most early returns skip a call that could lead to any action in the end.
  const int nearest = guards.empty() ? 0 : guards.front().calls;
  std::erase_if(guards,
                [&](const BookGuard& guard) { return guard.returns && guard.calls > nearest; });
  return guards;
}

std::optional<BookLine> early_exit(const ListedFunction& function) {
  const auto rest = std::ranges::find_last(function.lines, LineState::ran, &ListedLine::state);
  if (!std::ranges::contains(rest, LineState::skipped, &ListedLine::state)) return std::nullopt;
  if (!mentions(tokenize_source(rest.front().text, 1), "return")) return std::nullopt;
  for (std::size_t i = function.lines.size() - rest.size() + 1; i-- > 0;) {
    if (function.lines[i].label.ends_with("yes")) return BookLine{&function, i};
  }
  return std::nullopt;
}

bool is_message_name(std::string_view name) {
  return std::isupper(static_cast<unsigned char>(name.front())) != 0;
}

}  // namespace raft::mine
