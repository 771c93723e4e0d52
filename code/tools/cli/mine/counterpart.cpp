#include "tools/cli/mine/counterpart.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace raft::mine {
namespace {

// An action of the book's function, and the reader's statement that takes the same one.
struct SharedAction {
  std::size_t books_line;
  bool is_direct;  // that line acts itself, and not through a call
  StatementLog::Effect effect;
};

// The reader's effects on this name, with one for each line that a loop repeats.
std::vector<StatementLog::Effect> effects_on(const StatementLog& log, std::string_view name) {
  std::vector<StatementLog::Effect> effects;
  const auto place = [&](const StatementLog::Effect& effect) {
    std::vector<unsigned> lines;  // of the statement and its callers
    for (std::optional<std::size_t> i = effect.statement; i;) {
      lines.push_back(log.statements[*i].line);
      i = log.calls[log.statements[*i].call].caller;
    }
    return lines;
  };
  for (const StatementLog::Effect& effect : log.effects) {
    if (effect.name != name) continue;
    if (effects.empty() || place(effects.back()) != place(effect)) effects.push_back(effect);
  }
  return effects;
}

// A step can write a variable in several places. Those pair up in order if both programs have as
// many, and otherwise only the last ones do. But if the reader's has fewer, any may be missing.
void add_shared_actions(std::vector<SharedAction>& shared, const StatementLog& yours,
                        const CodeListing& books, const ListedFunction* function,
                        std::string_view name) {
  const std::vector<StatementLog::Effect> effects = effects_on(yours, name);
  const std::vector<CallChain> actions = books_actions(books, name);
  const auto is_inside = [&](const CallChain& chain) {
    return std::ranges::contains(chain, function, &BookLine::function);
  };
  const auto pair_up = [&](const CallChain& chain, const StatementLog::Effect& effect) {
    const auto rest = std::ranges::find_last(chain, function, &BookLine::function);
    if (!rest.empty()) shared.push_back({rest.front().line, rest.size() == 1, effect});
  };
  const bool are_all_inside = std::ranges::all_of(actions, is_inside);
  // Correct programs send their messages in any order.
  const bool is_ambiguous = !are_all_inside || effects.size() > actions.size();
  if (actions.empty() || (is_message_name(name) && is_ambiguous)) return;
  if (actions.size() == effects.size()) {
    for (std::size_t i = 0; i < actions.size(); ++i) pair_up(actions[i], effects[i]);
  } else if (effects.size() > actions.size() || are_all_inside) {
    pair_up(actions.back(), effects.back());
    if (effects.size() < actions.size()) pair_up(actions.front(), effects.front());
  }
}

std::vector<SharedAction> shared_actions(const StatementLog& yours, const CodeListing& books,
                                         const ListedFunction* function,
                                         std::string_view disputed) {
  std::set<std::string_view> names;
  for (const StatementLog::Effect& effect : yours.effects) names.insert(effect.name);
  // The disputed action counts only if this function alone takes it, and the reader's program took
  // it without producing the value that differs.
  const auto is_elsewhere = [&](const CallChain& chain) {
    return chain.back().function != function;
  };
  if (names.contains(disputed) &&
      (yours.writer || std::ranges::any_of(books_actions(books, disputed), is_elsewhere))) {
    names.erase(disputed);
  }
  std::vector<SharedAction> shared;
  for (const std::string_view name : names) {
    add_shared_actions(shared, yours, books, function, name);
  }
  return shared;
}

std::size_t call_with_all(const StatementLog& yours, const std::vector<SharedAction>& shared) {
  std::size_t call = yours.owner_of(yours.past_wrappers(shared.front().effect.statement));
  for (const SharedAction& action : shared) {
    call = yours.common_call(call, yours.past_wrappers(action.effect.statement));
  }
  // If all of that work is behind one of the book's calls, we have found the callee's counterpart.
  const bool is_one_call = std::ranges::all_of(shared, [&](const SharedAction& action) {
    return !action.is_direct && action.books_line == shared.front().books_line;
  });
  const std::optional<std::size_t> caller = yours.calls[call].caller;
  return is_one_call && caller && !yours.dispatches(*caller) ? yours.owner_of(*caller) : call;
}

std::size_t count_names(const std::vector<SharedAction>& shared) {
  std::set<std::string_view> names;
  for (const SharedAction& action : shared) names.insert(action.effect.name);
  return names.size();
}

int depth_of(const StatementLog& log, const StatementLog::Effect& effect) {
  int depth = 0;
  for (std::optional<std::size_t> i = log.past_wrappers(effect.statement); i; ++depth) {
    i = log.calls[log.statements[*i].call].caller;
  }
  return depth;
}

// For a line whose neighbors are calls, or did not run.
std::size_t call_for_paragraph(const StatementLog& yours, const std::vector<SharedAction>& shared,
                               const BookLine& line) {
  std::vector<SharedAction> nearby;
  std::set<std::size_t> lines;
  for (const SharedAction& action : shared) {
    if (!line.shares_paragraph(action.books_line)) continue;
    nearby.push_back(action);
    lines.insert(action.books_line);
  }
  if (lines.size() > 1) return call_with_all(yours, nearby);

  // A function that ends with the work of an earlier paragraph is a helper for that paragraph.
  const std::size_t call = call_with_all(yours, shared);
  const auto& [function, caller, last, is_lambda] = yours.calls[call];
  const bool is_earlier = nearby.empty() && std::ranges::all_of(shared, [&](const auto& action) {
                            return action.books_line < line.line;
                          });
  const bool ends_call = std::ranges::any_of(shared, [&](const SharedAction& action) {
    return yours.ancestor_in(call, action.effect.statement) == last;
  });
  if (!is_earlier || !ends_call || !caller) return call;
  const std::size_t outer = yours.owner_of(*caller);
  const bool goes_on = yours.calls[outer].last > caller;
  return goes_on && yours.calls[outer].caller ? outer : call;
}

}  // namespace

std::optional<Counterpart> find_counterpart(const StatementLog& yours, const CodeListing& books,
                                            const BookLine& line, std::string_view disputed) {
  const std::vector<SharedAction> shared = shared_actions(yours, books, line.function, disputed);
  if (shared.empty()) return std::nullopt;
  const auto is_neighbor = [&](const SharedAction& action) {
    return action.is_direct && line.shares_paragraph(action.books_line);
  };
  const SharedAction& nearest = *std::ranges::min_element(shared, {}, [&](const auto& action) {
    const auto [first, last] = std::minmax(action.books_line, line.line);
    return std::tuple(!is_neighbor(action), last - first, -depth_of(yours, action.effect));
  });
  const std::size_t outer_call = call_with_all(yours, shared);
  if (!is_neighbor(nearest)) {
    const std::size_t call = call_for_paragraph(yours, shared, line);
    const std::size_t outer = std::min(call, outer_call);
    const auto is_inside = [&](const SharedAction& action) {
      return yours.ancestor_in(call, action.effect.statement).has_value();
    };
    const SharedAction& evidence =
        is_inside(nearest) ? nearest : *std::ranges::find_if(shared, is_inside);
    return Counterpart{call, outer, evidence.effect, count_names(shared)};
  }

  // A function for the two statements of one block looks like a wrapper once it has lost one.
  const std::string& name = nearest.effect.name;
  const bool is_block = line.shares_inner_block(nearest.books_line) && name != "log" &&
                        name != "respond" && !is_message_name(name);
  const std::size_t statement = nearest.effect.statement;
  const std::size_t call = yours.owner_of(is_block ? statement : yours.past_wrappers(statement));
  return Counterpart{call, outer_call, nearest.effect, count_names(shared), /*is_neighbor=*/true};
}

std::optional<UsualCounterpart> find_usual_counterpart(const AgreeingSteps& steps,
                                                       const BookLine& line) {
  for (const AgreeingStep& step : steps.all()) {
    const CodeListing books = list_code(log_statements(step.books, step.input).path);
    const auto function = std::ranges::find(books, line.function->source, &ListedFunction::source);
    if (function == books.end()) continue;
    const StatementLog yours = log_statements(step.yours, step.input);
    if (const auto found = find_counterpart(yours, books, {&*function, line.line})) {
      return UsualCounterpart{yours.calls[found->call].function, found->shared.name};
    }
  }
  return std::nullopt;
}

}  // namespace raft::mine
