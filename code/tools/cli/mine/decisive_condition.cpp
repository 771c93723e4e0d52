#include "tools/cli/mine/decisive_condition.h"

#include <algorithm>
#include <cstdlib>

#include "tools/cli/mine/trial_process.h"

namespace raft::mine {
namespace {

constexpr std::size_t max_trials = 100;

// A trial's exit status is the first of these plus the number of remaining differences. The
// reader's code could exit too, but hardly with such a status.
constexpr int first_success_status = 100;
constexpr int max_counted_differences = 20;

// Servers in different terms or roles are not compared any further.
bool hides_others(const Difference& difference) {
  return difference.name == "current_term" || difference.name == "role";
}

int trial_status(const DifferingStep& step, const Difference& wanted, std::size_t statement) {
  const ServerState before = step.yours.state();
  const Outcome books = log_statements(step.books, step.input).outcome;
  const Outcome yours = run_with_negations(step.yours, step.input, {statement});
  int remaining = 0;
  for (const Difference& found : compare_step({step.input, step.timing, before, yours, books})) {
    if (found.name == wanted.name) return EXIT_FAILURE;
    const auto was_harmful = [&](const Difference& original) {
      return original.name == found.name && original.concern <= Concern::progress;
    };
    if (std::ranges::any_of(step.differences, was_harmful)) {
      ++remaining;
      continue;
    }
    const bool is_new = !std::ranges::contains(step.differences, found.name, &Difference::name);
    const bool may_have_been_hidden = std::ranges::any_of(step.differences, hides_others);
    if (found.concern <= Concern::progress || hides_others(found)) return EXIT_FAILURE;
    if (is_new && !may_have_been_hidden) return EXIT_FAILURE;
  }
  return first_success_status + std::min(remaining, max_counted_differences);
}

std::optional<DecisiveCondition> try_negation(const DifferingStep& step, const Difference& wanted,
                                              std::size_t statement) {
  const std::optional<int> status =
      run_trial([&] { return trial_status(step, wanted, statement); });
  const int remaining = status ? *status - first_success_status : -1;
  if (remaining < 0 || remaining > max_counted_differences) return std::nullopt;
  return DecisiveCondition{statement, static_cast<std::size_t>(remaining)};
}

}  // namespace

std::optional<DecisiveCondition> find_decisive_condition(
    const DifferingStep& step, const Difference& difference, const StatementLog& log,
    const std::function<bool(std::size_t)>& is_candidate) {
  std::optional<DecisiveCondition> best;
  std::size_t trials = 0;
  for (std::size_t i = log.statements.size(); i-- > 0 && trials < max_trials;) {
    const StatementLog::Statement& statement = log.statements[i];
    if (!statement.can_be_negated || log.is_query(statement.call) || !is_candidate(i)) continue;
    ++trials;
    const std::optional<DecisiveCondition> found = try_negation(step, difference, i);
    if (found && (!best || found->other_differences < best->other_differences)) best = found;
    if (best && best->other_differences == 0) break;
  }
  return best;
}

}  // namespace raft::mine
