#include "analysis/linearizability/counter_model.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <tuple>

#include "analysis/linearizability/model_explanation.h"
#include "analysis/linearizability/model_partitions.h"
#include "analysis/text/parse_integer.h"
#include "raft/core/ensure.h"

namespace raft {

CounterModel::CounterModel(std::vector<const KeyOperation*> operations)
    : operations_(std::move(operations)), numbers_(operations_.size()) {
  std::int64_t lowest = 0;
  std::int64_t highest = 0;
  for (std::uint32_t index = 0; index < operations_.size(); ++index) {
    const KeyOperation& operation = *operations_[index];
    ensure(is_add(index) || operation.verb == Verb::get, "only adds and gets on a counter");
    if (!is_add(index) && !operation.returned) continue;
    const auto number = parse_integer(is_add(index) ? operation.value : operation.result);
    ensure(number.has_value(), "64-bit integers in a counter's history");
    numbers_[index] = *number;
    if (!is_add(index)) {
      remaining_reads_.emplace(*number, index);
      continue;
    }
    first_add_.emplace(*number, index);
    std::int64_t& bound = *number < 0 ? lowest : highest;
    if (__builtin_add_overflow(bound, *number, &bound)) may_overflow_ = true;
    if (*number < 0 || may_overflow_) never_decreases_ = false;
  }
}

SequentialModel::Summary CounterModel::summary(std::uint32_t operation) const {
  const KeyOperation& one = *operations_[operation];
  const bool adds = is_add(operation);
  return {.client = one.client,
          .called = one.called,
          .returned = one.returned,
          .observes = adds ? 0u : 1u,
          .changes = adds ? 1u : 0u,
          .equivalence_class = adds ? first_add_.at(numbers_[operation]) : operation};
}

std::optional<SequentialModel::State> CounterModel::apply(State state, std::uint32_t operation,
                                                          std::string* why) {
  const auto number = static_cast<State>(numbers_[operation]);
  if (is_add(operation)) return state + number;
  if (state == number) return state;
  if (why) {
    *why = fmt::format("{}, but the counter was {}", read_text(operation),
                       static_cast<std::int64_t>(state));
  }
  return std::nullopt;
}

void CounterModel::set_executed(std::uint32_t operation, bool executed) {
  if (is_add(operation)) return;
  if (executed) {
    remaining_reads_.erase({numbers_[operation], operation});
  } else {
    remaining_reads_.emplace(numbers_[operation], operation);
  }
}

bool CounterModel::is_dead_end(State, State after, std::uint32_t operation, DeadEnd* why) {
  if (!never_decreases_ || remaining_reads_.empty()) return false;
  const auto [lowest, reader] = *remaining_reads_.begin();
  if (static_cast<std::int64_t>(after) <= lowest) return false;
  if (why) {
    *why = {reader, fmt::format("the add of client {} at {} raises the counter to {}, but {}",
                                operations_[operation]->client, interval_text(summary(operation)),
                                after, read_text(reader) + " and no add is negative")};
  }
  return true;
}

KeyOperation CounterModel::describe(std::uint32_t operation) const {
  KeyOperation row = *operations_[operation];
  if (is_add(operation)) row.result = "ok";
  return row;
}

std::string CounterModel::read_text(std::uint32_t operation) const {
  return fmt::format("client {} read {} at {}", operations_[operation]->client, numbers_[operation],
                     interval_text(summary(operation)));
}

// The last of `reads` is the impossible one.
ImpossibleWindow CounterModel::window_of(const std::vector<std::uint32_t>& reads,
                                         const std::string& objection) const {
  ImpossibleWindow window;
  for (const std::uint32_t read : reads) window.operations.push_back(describe(read));
  if (reads.size() > 1) window.explained = {0};
  window.next.push_back({reads.size() - 1, read_text(reads.back()) + ", but " + objection});
  window.omitted = static_cast<std::size_t>(std::ranges::count_if(operations_, [&](auto* other) {
    return other->verb == Verb::add && other->called <= window.operations.back().returned;
  }));
  return window;
}

std::optional<ImpossibleWindow> CounterModel::obvious_violation() const {
  if (may_overflow_) return std::nullopt;
  std::vector<std::tuple<std::int64_t, bool, std::uint32_t>> events;  // time, is return, operation
  for (std::uint32_t index = 0; index < size(); ++index) {
    const KeyOperation& operation = *operations_[index];
    if (is_add(index) || operation.returned) events.emplace_back(operation.called, false, index);
    if (operation.returned) events.emplace_back(*operation.returned, true, index);
  }
  std::ranges::sort(events);

  // What had happened at some point of the history.
  struct Totals {
    std::int64_t raised = 0;   // by positive adds
    std::int64_t lowered = 0;  // by negative adds
    std::optional<std::uint32_t> highest_read = {};
  };
  Totals called;
  Totals returned;
  std::vector<Totals> returned_before_call(size());
  for (const auto& [time, is_return, index] : events) {
    const std::int64_t number = numbers_[index];
    if (is_add(index)) {
      Totals& totals = is_return ? returned : called;
      (number < 0 ? totals.lowered : totals.raised) += number;
      continue;
    }
    if (!is_return) {
      returned_before_call[index] = returned;
      continue;
    }
    const Totals& before = returned_before_call[index];
    if (const std::int64_t low = before.raised + called.lowered; number < low) {
      return window_of({index},
                       fmt::format("the counter was at least {} in every order of the adds", low));
    }
    if (const std::int64_t high = called.raised + before.lowered; number > high) {
      return window_of({index},
                       fmt::format("the counter was at most {} in every order of the adds", high));
    }
    if (never_decreases_ && before.highest_read && number < numbers_[*before.highest_read]) {
      return window_of({*before.highest_read, index},
                       read_text(*before.highest_read) + " and no add is negative");
    }
    if (!returned.highest_read || number >= numbers_[*returned.highest_read]) {
      returned.highest_read = index;
    }
  }
  return std::nullopt;
}

Linearizability check_counter(const std::vector<KeyOperation>& operations, std::uint64_t limit) {
  std::map<std::string, std::vector<const KeyOperation*>> by_key;
  for (const KeyOperation& operation : operations) by_key[operation.key].push_back(&operation);
  Linearizability found = count_operations(operations);
  found.keys = by_key.size();

  std::vector<ModelPartition> partitions;
  for (const auto& [key, subhistory] : by_key) {
    auto model = std::make_unique<CounterModel>(subhistory);
    found.window = model->obvious_violation();
    if (found.window) {
      found.verdict = Verdict::not_linearizable;
      found.window->key = key;
      return found;
    }
    partitions.push_back({key, std::move(model)});
  }
  if (const auto index = search_partitions(std::move(partitions), limit, found)) {
    const auto bad = std::next(by_key.begin(), static_cast<std::ptrdiff_t>(*index));
    found.window =
        explain_violation([&](bool) { return std::make_unique<CounterModel>(bad->second); });
    found.window->key = bad->first;
  }
  return found;
}

}  // namespace raft
