#pragma once
// Long linearizable histories of counters and transactions, for tests and benchmarks.

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "analysis/linearizability/brute_force.h"
#include "raft/core/random.h"

namespace raft {

// Every client calls again soon after its last return. Each operation takes effect at a random time
// in its interval, and one in fifty has an unknown outcome. The result is sorted by call.
template <class Store>
auto concurrent_history(std::uint32_t clients, std::size_t size, const auto& make_operation) {
  Random random(7);
  const auto between = [&](std::uint64_t low, std::uint64_t high) {
    return static_cast<std::int64_t>(random.between(low, high));
  };
  std::vector<decltype(make_operation(random, 0))> history;
  std::vector<std::pair<std::int64_t, std::size_t>> effects;
  std::vector<std::int64_t> free_at(clients);
  for (std::size_t i = 0; i < size; ++i) {
    const auto client = std::ranges::min_element(free_at);
    auto& operation = history.emplace_back(make_operation(random, i));
    operation.client = static_cast<std::uint32_t>(client - free_at.begin());
    operation.called = *client + 1;
    effects.emplace_back(operation.called + between(1, 50), i);
    *client = effects.back().first + between(1, 50);
    if (!random.happens(20'000)) operation.returned = *client;
  }
  std::ranges::sort(effects);
  Store store;
  for (const auto& [time, index] : effects) store.run(history[index]);
  return history;
}

// Half of the operations read, and the others add from 1 to `max_amount`.
inline std::vector<KeyOperation> busy_counter(std::uint32_t clients, std::size_t size,
                                              std::uint64_t max_amount) {
  return concurrent_history<ReferenceCounter>(clients, size, [&](Random& random, std::size_t) {
    if (random.happens(500'000)) return KeyOperation{};
    return KeyOperation{.verb = Verb::add, .value = std::to_string(random.between(1, max_amount))};
  });
}

// Transactions of one to four steps, half of them reads, with unique values. Ten keys are in use at
// a time, and one is replaced after every 20 transactions.
inline std::vector<TxnOperation> busy_transactions(std::uint32_t clients, std::size_t size,
                                                   TxnStep::Kind update) {
  std::uint64_t values = 0;
  return concurrent_history<ReferenceStore>(clients, size, [&](Random& random, std::size_t i) {
    TxnOperation transaction{.success = std::vector<TxnStep>(random.between(1, 4))};
    for (TxnStep& step : transaction.success) {
      step.key = std::to_string(i / 20 + random.between(0, 9));
      if (random.happens(500'000)) step = {update, step.key, {std::to_string(++values)}};
    }
    return transaction;
  });
}

// Makes a read near the end miss every write to its key.
inline std::vector<TxnOperation> with_lost_writes(std::vector<TxnOperation> history) {
  for (std::size_t i = history.size() * 9 / 10; i < history.size(); ++i) {
    TxnStep& step = history[i].success.front();
    const bool is_old_key = step.key == std::to_string(i / 20);
    if (!history[i].returned || step.kind != TxnStep::Kind::read || !is_old_key) continue;
    step.value.clear();
    break;
  }
  return history;
}

}  // namespace raft
