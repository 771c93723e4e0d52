#include "tools/cli/mine/explanation.h"

#include <fmt/format.h>

#include <algorithm>

#include "analysis/trace/message_kind.h"
#include "tools/cli/mine/decisive_condition.h"

namespace raft::mine {

bool Evidence::is_extra(const StatementLog::Effect& effect) const {
  if (is_message_name(effect.name)) {
    return std::ranges::none_of(books_outcome.output.messages, [&](const Message& sent) {
      return name_of(kind_of(sent)) == effect.name;
    });
  }
  const auto differs_from = [&](const ServerState& state) {
    return std::ranges::contains(changed_variables(state, books_outcome.state), effect.name);
  };
  return effect.is_change && differs_from(yours.outcome.state) && !differs_from(step.yours.state());
}

bool Explanation::add_decisive_condition(const Evidence& evidence,
                                         const std::function<bool(std::size_t)>& is_candidate,
                                         Removal removal) {
  const StatementLog& log = evidence.yours;
  const auto found = find_decisive_condition(evidence.step, evidence.difference, log, is_candidate);
  if (!found || (removal == Removal::all_differences && found->other_differences > 0)) return false;
  statement = found->statement;
  is_complete = found->other_differences == 0;
  const bool outcome = log.statements[statement].outcome.value_or(false);
  lines.add(statement,
            fmt::format("In your {}, this condition was {}. If it is made {}, the "
                        "difference in {} disappears:",
                        log.function_of(statement).name, outcome, !outcome, evidence.name));
  lines.add_inputs(statement);
  return true;
}

void Explanation::quote_early_exit(const BookLine& condition) {
  books_line = fmt::format("The book's {} returned early, because of this line: {}",
                           condition.function_name(), condition.code());
}

std::string action_text(std::string_view name, Tense tense) {
  const bool is_past = tense == Tense::past;
  if (name == "respond") return is_past ? "responded" : "respond";
  if (name == "write") return is_past ? "called the disk" : "call the disk";
  if (is_message_name(name)) return fmt::format("{} {}", is_past ? "sent" : "send", name);
  return fmt::format("{} {}", is_past ? "wrote" : "write", name);
}

}  // namespace raft::mine
