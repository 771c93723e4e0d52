#pragma once
// A brute-force linearizability checker and plain stores to use it with. They share no code with
// the real checkers, and take no shortcut except that no configuration is visited twice.

#include <algorithm>
#include <array>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/linearizability/key_operation.h"
#include "analysis/linearizability/txn_operation.h"

namespace raft {

// Each store's run() executes an operation, and writes the results into it.

struct ReferenceKey {
  bool exists = false;
  std::optional<std::string> value = {};  // none although the key exists: a stored null

  static std::optional<std::string> nullable(const std::string& text, bool literal) {
    return text == "nothing" && !literal ? std::nullopt : std::optional(text);
  }

  void run(KeyOperation& operation) {
    operation.result = "ok";
    if (operation.verb == Verb::get) {
      operation.result = value.value_or("nothing");
      operation.literal_read = value == "nothing";
    } else if (operation.verb == Verb::del) {
      if (!exists) operation.result = "nothing";
      *this = {};
    } else if (operation.verb == Verb::append) {
      *this = {true, value.value_or("") + operation.value};
    } else if (operation.verb == Verb::add) {
      const std::string old = exists ? value.value_or("") : "0";
      if (old.empty() || old.find_first_not_of("0123456789") != old.npos) {
        operation.result = "error: only numbers can be added";
      } else {
        operation.result = std::to_string(std::stoll(old) + std::stoll(operation.value));
        *this = {true, operation.result};
      }
    } else if (operation.verb == Verb::cas &&
               value != nullable(operation.expected, operation.literal_read)) {
      operation.result = "failed";
    } else {
      *this = {true, nullable(operation.value, operation.literal_value)};
    }
  }
  auto operator<=>(const ReferenceKey&) const = default;
};

struct ReferenceCounter {
  std::int64_t sum = 0;

  void run(KeyOperation& operation) {
    if (operation.verb == Verb::get) {
      operation.result = std::to_string(sum);
    } else {
      (void)__builtin_add_overflow(sum, std::stoll(operation.value), &sum);
    }
  }
  auto operator<=>(const ReferenceCounter&) const = default;
};

struct ReferenceStore {
  struct Entry {
    TxnValue value = {};
    std::array<std::int64_t, 3> numbers = {};  // version, create revision, mod revision
    auto operator<=>(const Entry&) const = default;
  };
  std::map<std::string, Entry> entries = {};
  std::int64_t revision = 1;

  Entry at(const std::string& key) const {
    return entries.contains(key) ? entries.at(key) : Entry{};
  }

  bool holds(const TxnCompare& compare) const {
    const Entry entry = at(compare.key);
    const auto relates = [&](const auto& left, const auto& right) {
      const std::array results{left == right, left != right, (left < right), (left > right)};
      return results[static_cast<std::size_t>(compare.relation)];
    };
    if (compare.target == TxnCompare::Target::value) {
      return !entry.value.empty() && relates(entry.value, TxnValue{compare.value});
    }
    return relates(entry.numbers[static_cast<std::size_t>(compare.target) - 1], compare.number);
  }

  void run(TxnOperation& transaction) {
    transaction.succeeded =
        std::ranges::all_of(transaction.compare, [&](const auto& one) { return holds(one); });
    bool changed = false;
    for (TxnStep& step : transaction.succeeded ? transaction.success : transaction.failure) {
      Entry entry = at(step.key);
      if (step.kind == TxnStep::Kind::read) {
        step.value = entry.value;
        continue;
      }
      if (step.kind == TxnStep::Kind::write) entry.value.clear();
      entry.value.insert(entry.value.end(), step.value.begin(), step.value.end());
      if (entry.value.empty()) {
        changed |= entries.erase(step.key) > 0;
        continue;
      }
      if (++entry.numbers[0] == 1) entry.numbers[1] = revision + 1;
      entry.numbers[2] = revision + 1;
      entries[step.key] = entry;
      changed = true;
    }
    if (changed) ++revision;
    if (transaction.revision) transaction.revision = revision;
  }
  auto operator<=>(const ReferenceStore&) const = default;
};

// Tries every order of at most 32 operations that respects real time.
template <class Store, class Operation>
bool brute_force_linearizable(const std::vector<Operation>& history) {
  std::set<std::pair<std::uint32_t, Store>> seen{{0, Store{}}};
  std::vector<const std::pair<std::uint32_t, Store>*> stack{&*seen.begin()};
  while (!stack.empty()) {
    const auto& [done, store] = *stack.back();
    stack.pop_back();
    std::optional<std::int64_t> deadline;
    for (std::size_t i = 0; i < history.size(); ++i) {
      if ((done >> i & 1) != 0 || !history[i].returned) continue;
      deadline = std::min(*history[i].returned, deadline.value_or(*history[i].returned));
    }
    if (!deadline) return true;
    for (std::size_t i = 0; i < history.size(); ++i) {
      if ((done >> i & 1) != 0 || history[i].called > *deadline) continue;
      Store next = store;
      Operation executed = history[i];
      next.run(executed);
      if (history[i].returned && executed != history[i]) continue;
      const auto [added, is_new] = seen.emplace(done | 1u << i, std::move(next));
      if (is_new) stack.push_back(&*added);
    }
  }
  return false;
}

}  // namespace raft
