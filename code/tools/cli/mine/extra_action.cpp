// The line that acted is often correct. The mistake is then in the function that should have
// stopped, which is the counterpart of the one where the book's program did.

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "tools/cli/mine/explanation.h"

namespace raft::mine {
namespace {

class ExtraAction {
 public:
  explicit ExtraAction(const Evidence& evidence)
      : evidence_(evidence),
        log_(evidence.yours),
        first_(first_extra()),
        departure_(find_departure()),
        result_{.lines = LineList(evidence.yours), .statement = first_.statement} {}

  Explanation explain() && {
    const std::vector<BookGuard> guards =
        books_guards(evidence_.books, first_.name, evidence_.books_source);
    std::vector<MatchedGuard> matched;
    for (const BookGuard& guard : guards) {
      if (const auto call = counterpart_of(guard.condition)) matched.push_back({guard, *call});
    }
    if (!explain_failed_guard(matched)) explain_without_guard(guards);
    add_action();
    return std::move(result_);
  }

 private:
  using Effect = StatementLog::Effect;

  struct MatchedGuard {
    BookGuard books;
    std::size_t call;  // the counterpart of its function
  };

  // The difference may be a late consequence of a wrong turn, as a new role is of a counted vote.
  Effect first_extra() const {
    for (const Effect& effect : log_.effects) {
      if (effect.statement >= *log_.writer) break;
      const std::size_t call = log_.owner_of(log_.past_wrappers(effect.statement));
      if (evidence_.is_extra(effect) && log_.ancestor_in(call, *log_.writer)) return effect;
    }
    return {std::string(evidence_.name), *log_.writer};
  }

  std::size_t action() const { return log_.past_wrappers(first_.statement); }

  // The action, or the call that led to it from the innermost function that also did shared work.
  std::size_t find_departure() const {
    for (std::optional<std::size_t> statement = action(); statement;) {
      if (log_.dispatches(*statement)) break;
      const std::size_t call = log_.owner_of(*statement);
      const auto is_shared = [&](const Effect& effect) {
        return effect.name != first_.name && log_.ancestor_in(call, effect.statement) &&
               !books_actions(evidence_.books, effect.name).empty();
      };
      if (std::ranges::any_of(log_.effects, is_shared)) return *statement;
      statement = log_.calls[call].caller;
    }
    return action();
  }

  // Among the calls that led to the action.
  std::optional<std::size_t> counterpart_of(const BookLine& line) const {
    if (line.function == &evidence_.books.front()) {
      return log_.ancestor_in(0, first_.statement) ? std::optional<std::size_t>(0) : std::nullopt;
    }
    if (const auto here = find_counterpart(log_, evidence_.books, line, first_.name)) {
      if (log_.ancestor_in(here->call, first_.statement)) return here->call;
    }
    const auto usual = find_usual_counterpart(evidence_.agreeing, line);
    for (std::size_t i = log_.calls.size(); usual && i-- > 0;) {
      const bool is_usual = log_.calls[i].function == usual->function && !log_.calls[i].is_lambda;
      if (is_usual && log_.ancestor_in(i, first_.statement)) return i;
    }
    return std::nullopt;
  }

  bool try_conditions(const std::function<bool(std::size_t)>& is_candidate,
                      Removal removal = Removal::this_difference) {
    return result_.add_decisive_condition(
        evidence_, [&](std::size_t i) { return i < *log_.writer && is_candidate(i); }, removal);
  }

  // Whether the condition comes before a write that the book's function makes before its early
  // return. If that write changes nothing in this step, a trial that skips it looks like a repair.
  bool precedes_shared_write(std::size_t condition, const MatchedGuard& guard) const {
    if (!guard.books.returns) return false;
    const BookLine& exit = guard.books.condition;
    const auto is_before_exit = [&](const BookLine& line) {
      return line.function == exit.function && line.line < exit.line;
    };
    return std::ranges::any_of(log_.effects, [&](const Effect& effect) {
      if (effect.is_change || !log_.ancestor_in(guard.call, effect.statement)) return false;
      if (effect.statement < condition || effect.statement > first_.statement) return false;
      return std::ranges::any_of(
          books_actions(evidence_.books, effect.name),
          [&](const CallChain& chain) { return std::ranges::any_of(chain, is_before_exit); });
    });
  }

  bool explain_failed_guard(const std::vector<MatchedGuard>& guards) {
    const auto early = std::ranges::find_if(guards, [](auto& one) { return one.books.returns; });
    // An outer condition could prevent the action too, by skipping the whole step.
    const auto innermost = std::ranges::max_element(guards, {}, &MatchedGuard::call);
    for (const auto guard : {innermost, early}) {
      if (guard == guards.end() || (guard->call == 0 && !guard->books.returns)) continue;
      const auto may_be_guard = [&](std::size_t i) {
        return log_.owner_of(i) == guard->call && !precedes_shared_write(i, *guard);
      };
      if (!try_conditions(may_be_guard, Removal::all_differences)) continue;
      if (guard->books.returns) result_.quote_early_exit(guard->books.condition);
      return true;
    }
    if (early == guards.end()) return false;
    result_.quote_early_exit(early->books.condition);
    result_.statement = *log_.ancestor_in(early->call, first_.statement);
    result_.lines.add(
        result_.statement,
        fmt::format("The book's {} returned early. Your {} went on to this line, which {}:",
                    early->books.condition.function_name(), log_.calls[early->call].function->name,
                    action_text(first_.name, Tense::past)));
    return true;
  }

  void explain_without_guard(const std::vector<BookGuard>& guards) {
    const bool is_near = !guards.empty() && guards.front().returns && guards.front().calls <= 1;
    if (is_near) result_.quote_early_exit(guards.front().condition);
    const auto is_inner = [&](const BookGuard& guard) {
      return guard.condition.function != &evidence_.books.front();
    };
    // If the book has a condition next to the action, so should the reader's helper that acted.
    for (const BookGuard& guard : guards) {
      if (guard.calls == 0 && is_inner(guard)) departure_ = action();
    }
    const bool has_inner_guard = std::ranges::any_of(guards, is_inner);
    const auto may_decide = [&](std::size_t condition) {
      const std::size_t owner = log_.owner_of(condition);
      if (!log_.ancestor_in(owner, first_.statement)) return false;
      if (owner == log_.owner_of(departure_)) return true;
      return !guards.empty() && (owner != 0 || !has_inner_guard);
    };
    if (!try_conditions(may_decide)) explain_action();
  }

  void add_action() {
    result_.lines.add(action(), fmt::format("Your {} {} here:", log_.function_of(action()).name,
                                            action_text(first_.name, Tense::past)));
  }

  void explain_action() {
    LineList& lines = result_.lines;
    if (departure_ != action()) {
      lines.add(departure_,
                fmt::format("Your {} made this call, which {}:", log_.function_of(departure_).name,
                            action_text(first_.name, Tense::past)));
    }
    add_action();
    lines.add_condition(departure_);
    lines.add_inputs(action());
    const std::optional<std::size_t> caller = log_.calls[log_.owner_of(action())].caller;
    if (departure_ != action() || !caller || log_.dispatches(*caller)) return;
    lines.add_caller(action());
    lines.add_condition(*caller);
  }

  const Evidence& evidence_;
  const StatementLog& log_;
  Effect first_;
  std::size_t departure_;
  Explanation result_;
};

}  // namespace

Explanation explain_extra_action(const Evidence& evidence) {
  return ExtraAction(evidence).explain();
}

}  // namespace raft::mine
