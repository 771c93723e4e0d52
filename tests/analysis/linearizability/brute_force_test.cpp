// Compares every model's search with the brute-force checker, on seeded random histories that have
// few distinct values and many operations of unknown outcome.
//
// RAFT_RANDOM_HISTORIES sets the number of histories for each test.

#include "analysis/linearizability/brute_force.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <iostream>

#include "analysis/linearizability/counter_model.h"
#include "analysis/linearizability/model_search.h"
#include "analysis/linearizability/txn_checker.h"
#include "analysis/linearizability/txn_model.h"
#include "analysis/linearizability/txn_shrink.h"
#include "raft/core/random.h"

namespace raft {
namespace {

template <class Item>
Item pick(Random& random, std::initializer_list<Item> items) {
  return items.begin()[random.between(0, items.size() - 1)];
}

std::int64_t pick_number(Random& random, std::uint64_t low, std::uint64_t high) {
  return static_cast<std::int64_t>(random.between(low, high));
}

// Runs random operations on a store, and gives each an interval around the time at which it ran.
// Some operations then get their results from the state at another time, possibly after an
// operation that is not recorded. That often, but not always, makes the history impossible.
template <class Store>
auto random_history(Random& random, std::uint64_t max_size, const auto& random_operation) {
  std::vector<decltype(random_operation())> history;
  std::vector<Store> states(1);
  const auto unknown = pick<std::uint32_t>(random, {100'000, 300'000, 500'000});
  const auto spread = pick<std::uint64_t>(random, {0, 1, 3, 6});
  const std::int64_t size = pick_number(random, max_size / 2, max_size);
  for (std::int64_t time = 0; time < size; ++time) {
    auto& operation = history.emplace_back(random_operation());
    operation.client = static_cast<std::uint32_t>(time);
    operation.called = time - pick_number(random, 0, spread);
    if (random.happens(unknown)) {
      operation.called -= pick_number(random, 0, 6);
      if (random.happens(300'000)) continue;
    } else {
      operation.returned = time + pick_number(random, 0, spread);
    }
    Store next = states.back();
    next.run(operation);
    states.push_back(next);
  }
  const auto wrong = pick<std::uint32_t>(random, {200'000, 500'000, 1'000'000});
  for (auto& operation : history) {
    if (!random.happens(wrong)) continue;
    Store other = states[random.between(0, states.size() - 1)];
    auto unrecorded = random_operation();
    if (random.happens(300'000)) other.run(unrecorded);
    other.run(operation);
  }
  for (std::size_t i = history.size(); i > 1; --i) {
    std::swap(history[i - 1], history[random.between(0, i - 1)]);
  }
  return history;
}

// Interrupts the search after every step, because resuming must not change the verdict.
Verdict run_step_by_step(auto&& search) {
  Verdict verdict = search.run(0);
  while (verdict == Verdict::unknown) verdict = search.run(search.steps() + 1);
  return verdict;
}

std::string history_text(const std::vector<KeyOperation>& history) {
  std::string text;
  for (const KeyOperation& one : history) {
    text += "\n" + interval_text(one, ImpossibleWindow::Unit::bare) + " " + call_text(one);
  }
  return text;
}

std::string history_text(const std::vector<TxnOperation>& history) {
  std::vector<KeyOperation> rows;
  for (const TxnOperation& one : history) rows.push_back(TxnModel({&one}).describe(0));
  return history_text(rows);
}

// `generate` makes a history, `check` is the public checker, and `search` a search by itself.
template <class Store>
void compare_with_brute_force(const auto& generate, const auto& check, const auto& search) {
  const char* const setting = std::getenv("RAFT_RANDOM_HISTORIES");
  const std::uint64_t count = setting ? std::stoull(setting) : 3'000;
  std::uint64_t linearizable = 0;
  for (std::uint64_t seed = 1; seed <= count; ++seed) {
    Random random(seed);
    const auto history = generate(random);
    const bool good = brute_force_linearizable<Store>(history);
    const Verdict expected = good ? Verdict::linearizable : Verdict::not_linearizable;
    linearizable += good ? 1 : 0;
    ASSERT_EQ(search(history), expected) << "seed " << seed << history_text(history);
    const Linearizability found = check(history, usual_search_limit);
    ASSERT_EQ(found.verdict, expected) << "seed " << seed << history_text(history);
    ASSERT_TRUE(good || !found.window.value().next.at(0).reason.empty()) << "seed " << seed;
  }
  std::cout << count << " histories, " << linearizable << " linearizable\n";
  EXPECT_GT(linearizable, count / 5);
  EXPECT_GT(count - linearizable, count / 5);
}

// Each history uses the `values` and a random mix of gets and `verbs`.
void compare_one_key(std::uint64_t max_size, std::initializer_list<Verb> verbs,
                     std::initializer_list<const char*> values) {
  const auto generate = [&](Random& random) {
    const std::array mix{pick(random, verbs), pick(random, verbs), pick(random, verbs)};
    return random_history<ReferenceKey>(random, max_size, [&] {
      KeyOperation operation{.verb = pick(random, {Verb::get, Verb::get, mix[0], mix[1], mix[2]})};
      if (operation.verb == Verb::get || operation.verb == Verb::del) return operation;
      operation.value = operation.verb == Verb::add ? "1" : pick(random, values);
      operation.literal_value = operation.value == "nothing" && random.happens(700'000);
      if (operation.verb != Verb::cas) return operation;
      operation.expected = random.happens(150'000) ? "nothing" : pick(random, values);
      operation.literal_read = operation.expected == "nothing" && random.happens(300'000);
      return operation;
    });
  };
  const auto check = [](const auto& history, std::uint64_t limit) {
    return check_linearizability(history, limit);
  };
  compare_with_brute_force<ReferenceKey>(generate, check, [](const auto& history) {
    KeyValueModel model;
    std::vector<ModelOperation> numbered;
    for (const KeyOperation& operation : history) numbered.push_back(model.number(operation));
    return run_step_by_step(LinearizationSearch(model, numbered));
  });
}

TEST(BruteForce, AgreesOnRegisters) {
  compare_one_key(15, {Verb::put, Verb::cas}, {"a", "b", "c", "d"});
}

TEST(BruteForce, AgreesOnKeysWithEveryOperation) {
  compare_one_key(9, {Verb::put, Verb::cas, Verb::del, Verb::add, Verb::append},
                  {"1", "2", "nothing", "ok", "failed", ""});
}

TEST(BruteForce, AgreesOnAppends) {
  compare_one_key(9, {Verb::append, Verb::append, Verb::append, Verb::put, Verb::cas, Verb::del},
                  {"not", "hing", "nothing", "n"});
}

TEST(BruteForce, AgreesOnCounters) {
  const auto generate = [](Random& random) {
    const std::int64_t lowest = pick<std::int64_t>(random, {1, 1, 0, -2});
    const std::int64_t unit = random.happens(50'000) ? std::int64_t{1} << 60 : 1;
    return random_history<ReferenceCounter>(random, 13, [&] {
      if (random.happens(400'000)) return KeyOperation{};
      const std::int64_t amount = (lowest + pick<std::int64_t>(random, {0, 1, 1, 4})) * unit;
      return KeyOperation{.verb = Verb::add, .value = std::to_string(amount)};
    });
  };
  compare_with_brute_force<ReferenceCounter>(generate, check_counter, [](const auto& history) {
    std::vector<const KeyOperation*> operations;
    for (const KeyOperation& operation : history) operations.push_back(&operation);
    CounterModel model(operations);
    return run_step_by_step(ModelSearch(model));
  });
}

// Transactions of a style that is fixed for each history, because most shortcuts apply only to
// keys that are used in one way.
class RandomTransactions {
 public:
  explicit RandomTransactions(Random& random)
      : random_(random),
        keys_(random.between(1, 4)),
        values_(pick<std::uint64_t>(random, {2, 3, 9})),
        appends_(pick<std::uint32_t>(random, {0, 0, 500'000, 1'000'000})),
        compares_(pick<std::uint32_t>(random, {0, 0, 200'000, 600'000})),
        last_target_(pick<std::uint64_t>(random, {0, 1, 3})) {}

  TxnOperation operator()() const {
    TxnOperation transaction{.success = steps()};
    while (transaction.compare.size() < 2 && random_.happens(compares_)) {
      transaction.compare.push_back(
          {key(), static_cast<TxnCompare::Target>(random_.between(0, last_target_) % 4),
           static_cast<TxnCompare::Relation>(pick(random_, {0, 0, 0, 1, 2, 3})), value(),
           pick_number(random_, 0, 3)});
      if (random_.happens(500'000)) transaction.failure = steps();
    }
    if (last_target_ == 3 && random_.happens(50'000)) transaction.revision = 0;
    return transaction;
  }

 private:
  std::string key() const { return "k" + std::to_string(random_.between(1, keys_)); }
  std::string value() const { return std::to_string(random_.between(1, values_)); }
  std::vector<TxnStep> steps() const {
    std::vector<TxnStep> all(pick<std::size_t>(random_, {1, 1, 2, 2, 3}));
    for (TxnStep& step : all) {
      step.key = key();
      if (random_.happens(500'000)) continue;
      step.kind = random_.happens(appends_) ? TxnStep::Kind::append : TxnStep::Kind::write;
      step.value.resize(pick<std::size_t>(random_, {0, 1, 1, 1, 1, 1, 1, 2}));
      for (std::string& element : step.value) element = value();
    }
    return all;
  }

  Random& random_;
  std::uint64_t keys_;
  std::uint64_t values_;
  std::uint32_t appends_;
  std::uint32_t compares_;
  std::uint64_t last_target_;
};

std::vector<TxnOperation> random_transactions(Random& random) {
  return random_history<ReferenceStore>(random, 8, RandomTransactions(random));
}

TEST(BruteForce, AgreesOnTransactions) {
  const auto search = [](const auto& history) {
    TxnModel model(addresses_of(history));
    return run_step_by_step(ModelSearch(model));
  };
  compare_with_brute_force<ReferenceStore>(random_transactions, check_transactions, search);
}

TEST(BruteForce, GivesTheSameVerdictAfterShrinking) {
  int valid = 0;
  for (std::uint64_t seed = 1; seed <= 1'500; ++seed) {
    Random random(seed);
    const auto history = random_transactions(random);
    const bool good = brute_force_linearizable<ReferenceStore>(history);
    valid += good ? 1 : 0;
    const auto shrunk = shrink_violation(addresses_of(history), usual_search_limit, 10'000);
    ASSERT_EQ(brute_force_linearizable<ReferenceStore>(shrunk), good)
        << "seed " << seed << history_text(history);
  }
  EXPECT_GT(valid, 300);
  EXPECT_LT(valid, 1'200);
}

// Two cases that random histories seldom contain.
std::vector<TxnOperation> one_after_another(const std::vector<TxnStep>& steps) {
  std::vector<TxnOperation> history;
  for (const TxnStep& step : steps) {
    const std::int64_t time = 2 * std::ssize(history);
    history.push_back({.called = time, .returned = time + 1, .success = {step}});
  }
  return history;
}

TEST(TxnShortcuts, AnOverwrittenListCanBeRebuiltByAppends) {
  using enum TxnStep::Kind;
  const auto history = one_after_another({{write, "x", {"1"}},
                                          {append, "x", {"2"}},
                                          {write, "x", {"1"}},
                                          {append, "x", {"2"}},
                                          {read, "x", {"1", "2"}}});
  EXPECT_EQ(check_transactions(history).verdict, Verdict::linearizable);
}

TEST(TxnShortcuts, ShrinkingKeepsWhatAnUnansweredTransactionCompares) {
  using enum TxnStep::Kind;
  // Only the last read is wrong. Without the first write, the other read would be blamed.
  auto history = one_after_another(
      {{write, "y", {"1"}}, {write, "x", {"1"}}, {read, "x", {"1"}}, {read, "x", {}}});
  history[1].compare = {{.key = "y", .value = "1"}};
  history[1].returned.reset();
  EXPECT_EQ(shrink_violation(addresses_of(history), 1'000, 1'000), history);
}

}  // namespace
}  // namespace raft
