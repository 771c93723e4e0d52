#include "tools/cli/mine/responsible_lines.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <ranges>
#include <string_view>
#include <utility>

#include "tools/cli/mine/changed_lines.h"
#include "tools/cli/mine/explanation.h"

namespace raft::mine {
namespace {

// A difference can be in a part of a variable.
std::string_view effect_name(const Difference& difference) {
  if (difference.name == "start" || difference.name == "snapshot") return "log";
  if (difference.name == "ticks_left") return "pending_change";
  return difference.name;
}

// Of the statements that led to a message, the innermost that builds it.
std::optional<std::size_t> message_builder(const StatementLog& log, std::string_view type) {
  if (!is_message_name(type)) return std::nullopt;
  for (std::optional<std::size_t> statement = log.writer; statement;) {
    const std::size_t call = log.statements[*statement].call;
    for (std::size_t i = *statement + 1; i-- > 0;) {
      if (log.statements[i].call == call && produces(log.tokens_at(i), type)) return i;
    }
    statement = log.calls[call].caller;
  }
  return std::nullopt;
}

// Whether the statement stores one of its function's arguments as it is.
bool stores_argument(const StatementLog& log, std::size_t statement) {
  SourceTokens tokens = log.tokens_at(statement);
  std::erase_if(tokens, [](const SourceToken& token) {
    return std::ranges::contains(std::array{"std", ":", "move", "(", ")", ";"}, token.text);
  });
  if (tokens.size() < 3 || !has_parameter(log.function_of(statement), tokens.back().text)) {
    return false;
  }
  const std::string_view before = tokens[tokens.size() - 2].text;
  const SourceToken& target = tokens[tokens.size() - 3];
  return before == "push_back" || (before == "=" && (is_name(target) || target.text == "]"));
}

// The line that chose the reader's value, which a helper may have stored or sent.
std::size_t value_source(const Evidence& evidence) {
  const StatementLog& log = evidence.yours;
  if (is_message_name(evidence.name)) {
    if (evidence.difference.field == "term") return *log.writer;
    // A helper for rejections always builds the same verdict.
    const auto builder = message_builder(log, evidence.name);
    if (!builder || evidence.difference.is_decision) return log.past_wrappers(*log.writer);
    const SourceTokens tokens = log.tokens_at(*builder);
    const bool has_argument =
        std::any_of(std::ranges::find(tokens, evidence.name, &SourceToken::text), tokens.end(),
                    [&](const SourceToken& token) {
                      return has_parameter(log.function_of(*builder), token.text);
                    });
    return has_argument ? log.past_wrappers(*builder) : *builder;
  }
  std::size_t source = evidence.name == "log" ? log.past_wrappers(*log.writer) : *log.writer;
  while (stores_argument(log, source)) {
    const std::optional<std::size_t> caller = log.calls[log.owner_of(source)].caller;
    if (!caller || !log.calls[log.owner_of(*caller)].caller) break;
    source = *caller;
  }
  return source;
}

Explanation explain_wrong_value(const Evidence& evidence) {
  const StatementLog& log = evidence.yours;
  const std::size_t write = value_source(evidence);
  unsigned number = log.statements[write].line;
  for (const SourceToken& token : log.tokens_at(write)) {
    if (token.text == evidence.difference.field) number = token.line;
  }
  const auto add = [&](Explanation& result, std::size_t statement, unsigned line) {
    const marks::Function& function = log.function_of(statement);
    const bool only_builds =
        is_message_name(evidence.name) &&
        log.ancestor_in(log.statements[statement].call, *log.writer) != statement;
    result.lines.add(
        function, line,
        fmt::format("Your {} {} here:", function.name,
                    only_builds ? "built the message" : action_text(evidence.name, Tense::past)));
  };
  Explanation result{.lines = LineList(log), .statement = write};
  add(result, write, number);
  const std::size_t action =
      message_builder(log, evidence.name).value_or(log.past_wrappers(*log.writer));
  if (action > write) add(result, action, log.statements[action].line);
  result.lines.add_inputs(write);
  result.lines.add_condition(write);
  return result;
}

Explanation explain_result(const Evidence& evidence) {
  const StatementLog& log = evidence.yours;
  Explanation result{LineList(log)};
  if (!log.calls.front().last || evidence.books.empty()) return result;
  const std::size_t last = *log.calls.front().last;
  result.lines.add(last, fmt::format("Your {} returned here:", log.function_of(last).name));
  result.lines.add_condition(last);
  result.lines.add_inputs(last);
  if (const auto exit = early_exit(evidence.books.front())) result.quote_early_exit(*exit);
  return result;
}

// The book's configuration() searches the log. A reader's may use a copy that is out of date.
Explanation explain_configuration(const Evidence& evidence) {
  const StatementLog& log = evidence.yours;
  const auto lookup = std::ranges::find_last_if(log.calls, [&](const StatementLog::Call& call) {
    return call.function->name == evidence.name && call.last && !call.is_lambda;
  });
  if (!log.writer && lookup.empty()) return explain_missing_action(evidence);
  Explanation result{LineList(log)};
  if (log.writer) {
    result.statement = log.past_wrappers(*log.writer);
    result.lines.add(result.statement,
                     fmt::format("Your {} changed the configuration in the log here, but "
                                 "configuration() returned another:",
                                 log.function_of(result.statement).name));
  }
  if (lookup.empty()) return result;
  result.lines.add(*lookup.front().last, "Your configuration() returned here:");
  result.lines.add_helpers(*lookup.front().last);
  return result;
}

// The book's program can have the reader's value on its way, as with `++ticks` before `ticks = 0`.
bool is_intermediate_value(const Evidence& evidence, const StatementLog& books) {
  if (is_message_name(evidence.name) || books_actions(evidence.books, evidence.name).size() < 2) {
    return false;
  }
  // No mark of the book's separates a reset from the assignment that follows it.
  return books.became_true || evidence.difference.is_written(ServerState{});
}

Explanation explain(const Evidence& evidence, const StatementLog& books) {
  if (evidence.yours.calls.empty()) return {LineList(evidence.yours)};
  if (evidence.difference.is_result) return explain_result(evidence);
  if (evidence.name == "configuration") return explain_configuration(evidence);
  if (!evidence.yours.writer || is_intermediate_value(evidence, books)) {
    return explain_missing_action(evidence);
  }
  const bool is_extra = evidence.difference.is_decision && evidence.difference.field.empty();
  Explanation found = is_extra ? explain_extra_action(evidence) : explain_wrong_value(evidence);
  if (!found.is_complete) add_missing_input(found, evidence);
  return found;
}

// In a near-copy of the book's program, a line that differs from the book's text says more.
std::vector<NamedLine> sharpened(std::vector<NamedLine> lines, std::vector<NamedLine> changed) {
  constexpr std::size_t max_changes = 4;
  constexpr std::size_t max_named = 2;
  if (changed.empty() || changed.size() > max_changes) return lines;
  std::vector<NamedLine> nearby = changed;
  std::erase_if(nearby, [&](const NamedLine& line) {
    return std::ranges::count(lines, line.function, &NamedLine::function) == 0;
  });
  if (!nearby.empty()) return nearby.size() <= max_named ? nearby : lines;
  if (changed.size() == 1 || lines.empty()) return changed;
  if (changed.size() > max_named) return lines;
  changed.insert(changed.begin(), lines.front());
  return changed;
}

}  // namespace

ResponsibleLines responsible_lines(const DifferingStep& step,
                                   const std::vector<const Difference*>& differences,
                                   const AgreeingSteps& agreeing, const Sources& sources) {
  ResponsibleLines best;
  std::optional<std::pair<bool, std::size_t>> best_rank;
  for (const Difference* difference : differences) {
    const StatementLog yours = log_statements(step.yours, step.input, difference->is_written);
    const StatementLog books = log_statements(step.books, step.input, difference->is_written);
    const CodeListing listing = list_code(books.path);
    Explanation found = explain({step, *difference, effect_name(*difference), yours, listing,
                                 books.outcome, agreeing, sources.books},
                                books);
    // The later differences of a step follow from its earliest, as a rule.
    const std::pair rank(!found.is_complete, found.statement);
    if (best_rank && rank >= *best_rank) continue;
    best_rank = rank;
    best = {
        sharpened(std::move(found.lines).take(), changed_lines(yours.path, books.path, sources)),
        found.books_line};
  }
  return best;
}

}  // namespace raft::mine
