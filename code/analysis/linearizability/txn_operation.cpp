#include "analysis/linearizability/txn_operation.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace raft {
namespace {

// Quoted if it could be mistaken for no value or for a list.
std::string element_text(const std::string& element) {
  const bool plain =
      !element.empty() && element != "nil" && element.find_first_of(" [") == element.npos;
  return plain ? element : '"' + element + '"';
}

std::string steps_text(const std::vector<TxnStep>& steps, bool with_results) {
  std::string text;
  for (const TxnStep& step : steps) {
    if (!text.empty()) text += ", ";
    if (step.kind == TxnStep::Kind::append) {
      text += fmt::format("append {} {}", step.key, txn_text(step.value));
    } else if (step.kind == TxnStep::Kind::write) {
      text += fmt::format("w {}={}", step.key, txn_text(step.value));
    } else {
      text += "r " + step.key + (with_results ? "=" + txn_text(step.value) : "");
    }
  }
  return text.empty() ? "no steps" : text;
}

}  // namespace

std::vector<const TxnStep*> possible_steps(const TxnOperation& transaction) {
  std::vector<const TxnStep*> steps;
  if (!transaction.returned || transaction.succeeded) {
    for (const TxnStep& step : transaction.success) steps.push_back(&step);
  }
  if (!transaction.returned || !transaction.succeeded) {
    for (const TxnStep& step : transaction.failure) steps.push_back(&step);
  }
  return steps;
}

bool uses_revisions(const TxnOperation& transaction) {
  return (transaction.returned && transaction.revision) ||
         std::ranges::any_of(transaction.compare, [](const TxnCompare& compare) {
           return compare.target == TxnCompare::Target::create_revision ||
                  compare.target == TxnCompare::Target::mod_revision;
         });
}

std::string txn_text(const TxnValue& value) {
  if (value.empty()) return "nil";
  if (value.size() == 1) return element_text(value.front());
  constexpr std::size_t max_shown = 8;
  const std::size_t skipped = value.size() > max_shown + 1 ? value.size() - max_shown : 0;
  std::string text = skipped > 0 ? fmt::format("[({} more) ", skipped) : "[";
  for (std::size_t i = skipped; i < value.size(); ++i) text += element_text(value[i]) + " ";
  text.back() = ']';
  return text;
}

std::string txn_text(const TxnCompare& compare) {
  constexpr std::array targets{"value", "version", "create_revision", "mod_revision"};
  constexpr std::array relations{"=", "!=", "<", ">"};
  const char* relation = relations[static_cast<std::size_t>(compare.relation)];
  if (compare.target == TxnCompare::Target::value) {
    return fmt::format("{} {} {}", compare.key, relation, element_text(compare.value));
  }
  return fmt::format("{}({}) {} {}", targets[static_cast<std::size_t>(compare.target)], compare.key,
                     relation, compare.number);
}

std::string txn_text(const TxnOperation& transaction) {
  const bool known = transaction.returned.has_value();
  std::string text;
  for (const TxnCompare& compare : transaction.compare) {
    text += (text.empty() ? "if " : " and ") + txn_text(compare);
  }
  if (!text.empty()) text += " then ";
  text += steps_text(transaction.success, known && transaction.succeeded);
  if (transaction.failure.empty()) return text;
  return text + " else " + steps_text(transaction.failure, known && !transaction.succeeded);
}

}  // namespace raft
