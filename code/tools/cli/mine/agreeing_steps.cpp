#include "tools/cli/mine/agreeing_steps.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "analysis/trace/message_kind.h"

namespace raft::mine {

void AgreeingSteps::add(const ComparedStep& step, const std::vector<Difference>& differences,
                        const ServerCopy& yours_before, const ServerCopy& books_before) {
  constexpr std::size_t max_steps = 200;
  const auto is_harmful = [](const Difference& one) { return one.concern <= Concern::progress; };
  if (steps_.size() == max_steps || std::ranges::any_of(differences, is_harmful)) return;
  if (input_as<Propose>(step.input) != nullptr) return;  // it only points to its commands

  std::set<std::string> kind;
  for (const std::string_view name : changed_variables(step.before, step.books.state)) {
    kind.emplace(name);
  }
  for (const Message& sent : step.books.output.messages) kind.emplace(name_of(kind_of(sent)));
  if (kind.empty()) return;
  if (const Message* message = input_as<Message>(step.input)) {
    kind.insert("receives " + std::string(name_of(kind_of(*message))));
  }
  if (kinds_.insert(std::move(kind)).second) {
    steps_.push_back({step.input, yours_before, books_before});
  }
}

}  // namespace raft::mine
