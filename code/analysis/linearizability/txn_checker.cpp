#include "analysis/linearizability/txn_checker.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string_view>
#include <utility>

#include "analysis/linearizability/model_explanation.h"
#include "analysis/linearizability/model_partitions.h"
#include "analysis/linearizability/txn_model.h"
#include "analysis/linearizability/txn_shrink.h"

namespace raft {
namespace {

// Groups of keys that transactions connect (a union-find structure).
class KeyGroups {
 public:
  // The smallest key in the group of `key`.
  std::string_view representative(std::string_view key) {
    auto at = parents_.emplace(key, key).first;
    while (at->second != at->first) {
      at->second = parents_.at(at->second);
      at = parents_.find(at->second);
    }
    return at->first;
  }
  void join(std::string_view one, std::string_view other) {
    one = representative(one);
    other = representative(other);
    parents_[std::max(one, other)] = std::min(one, other);
  }
  std::size_t keys() const { return parents_.size(); }

 private:
  std::map<std::string_view, std::string_view> parents_;
};

std::vector<std::string_view> keys_used_by(const TxnOperation& transaction) {
  std::vector<std::string_view> keys;
  for (const TxnCompare& compare : transaction.compare) keys.emplace_back(compare.key);
  for (const TxnStep* step : possible_steps(transaction)) keys.emplace_back(step->key);
  return keys;
}

}  // namespace

Linearizability check_transactions(const std::vector<TxnOperation>& transactions,
                                   std::uint64_t limit) {
  KeyGroups groups;
  for (const TxnOperation& transaction : transactions) {
    const auto keys = keys_used_by(transaction);
    for (const std::string_view key : keys) groups.join(keys.front(), key);
  }
  // The revision connects all keys.
  const bool connected = std::ranges::any_of(transactions, uses_revisions);
  std::map<std::string_view, std::vector<const TxnOperation*>> by_group;
  for (const TxnOperation& transaction : transactions) {
    const auto keys = keys_used_by(transaction);
    const auto group = connected || keys.empty() ? "" : groups.representative(keys.front());
    by_group[group].push_back(&transaction);
  }
  Linearizability found = count_operations(transactions);
  found.keys = groups.keys();

  std::vector<ModelPartition> partitions;
  for (const auto& [key, subhistory] : by_group) {
    partitions.push_back({std::string(key), std::make_unique<TxnModel>(subhistory)});
  }
  const auto index = search_partitions(std::move(partitions), limit, found);
  if (!index) return found;

  const auto bad = std::next(by_group.begin(), static_cast<std::ptrdiff_t>(*index));
  const std::vector<TxnOperation> shrunk =
      shrink_violation(bad->second, limit, 20'000 + 2 * found.steps);
  found.window = explain_violation(
      [&](bool exact) { return std::make_unique<TxnModel>(addresses_of(shrunk), exact); });
  return found;
}

}  // namespace raft
