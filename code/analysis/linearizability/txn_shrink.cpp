#include "analysis/linearizability/txn_shrink.h"

#include <algorithm>
#include <limits>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>

#include "analysis/linearizability/model_search.h"
#include "analysis/linearizability/txn_model.h"

namespace raft {
namespace {

// Decides conservatively which writes can affect the results of some transactions.
class Observations {
 public:
  void add(const TxnOperation& transaction) {
    add_compares(transaction);
    if (!transaction.returned) return;
    for (const TxnStep* step : possible_steps(transaction)) {
      if (step->kind != TxnStep::Kind::read) continue;
      read_keys_.insert(step->key);
      for (const std::string& element : step->value) elements_.emplace(step->key, element);
    }
  }

  // Returns whether that adds anything.
  bool add_compares(const TxnOperation& transaction) {
    bool added = uses_revisions(transaction) && !std::exchange(revisions_, true);
    for (const TxnCompare& one : transaction.compare)
      added |= compared_keys_.insert(one.key).second;
    return added;
  }

  bool may_see(const TxnOperation& writer) const {
    return std::ranges::any_of(possible_steps(writer), [&](const TxnStep* step) {
      if (step->kind == TxnStep::Kind::read) return false;
      if (revisions_ || compared_keys_.contains(step->key)) return true;
      if (step->value.empty()) return read_keys_.contains(step->key);
      return elements_.contains({step->key, step->value.front()});
    });
  }

 private:
  bool revisions_ = false;
  std::set<std::string_view> compared_keys_;
  std::set<std::string_view> read_keys_;
  std::set<std::pair<std::string_view, std::string_view>> elements_;  // key and element
};

// A transaction of unknown outcome stays as it is, because its comparisons decide what it writes.
TxnOperation writes_of(const TxnOperation& transaction) {
  if (!transaction.returned) return transaction;
  TxnOperation writes{transaction.client, transaction.called, transaction.returned};
  for (const TxnStep* step : possible_steps(transaction)) {
    if (step->kind != TxnStep::Kind::read) writes.success.push_back(*step);
  }
  return writes;
}

// The `kept` transactions, and the writes that they may have seen. Removing the rest from a valid
// serial order leaves a valid order, so a violation in the result is one in `history`.
std::vector<TxnOperation> restricted_to(const std::vector<const TxnOperation*>& history,
                                        const std::vector<std::size_t>& kept) {
  Observations observations;
  std::vector<bool> is_kept(history.size());
  std::int64_t end = std::numeric_limits<std::int64_t>::min();
  for (const std::size_t index : kept) {
    is_kept[index] = true;
    observations.add(*history[index]);
    end = std::max(end, history[index]->returned.value_or(end));
  }
  const auto is_needed = [&](const TxnOperation& writer) {
    return writer.called <= end && observations.may_see(writer);
  };
  for (bool grown = true; std::exchange(grown, false);) {
    for (const TxnOperation* writer : history) {
      if (!writer->returned && is_needed(*writer)) grown |= observations.add_compares(*writer);
    }
  }
  std::vector<TxnOperation> restricted;
  for (std::size_t index = 0; index < history.size(); ++index) {
    if (is_kept[index]) {
      restricted.push_back(*history[index]);
    } else if (is_needed(*history[index])) {
      restricted.push_back(writes_of(*history[index]));
    }
  }
  return restricted;
}

// One round of delta debugging. Subtracts its steps from `limit`.
std::vector<TxnOperation> shrink_once(const std::vector<const TxnOperation*>& history,
                                      std::uint64_t& limit, std::uint64_t trial_limit) {
  const auto has_violation = [&](const std::vector<std::size_t>& kept) {
    const std::vector<TxnOperation> trial = restricted_to(history, kept);
    TxnModel model(addresses_of(trial));
    ModelSearch search(model);
    const Verdict verdict = search.run(std::min(limit, trial_limit));
    // Preparing a trial is charged too, so that the time stays bounded for long histories.
    limit -= std::min<std::uint64_t>(limit, search.steps() + trial.size() + history.size() / 8 + 1);
    return verdict == Verdict::not_linearizable;
  };
  std::vector<std::size_t> kept(history.size());
  std::iota(kept.begin(), kept.end(), std::size_t{0});
  std::ranges::sort(kept, {}, [&](std::size_t i) { return std::pair(history[i]->called, i); });

  // Later transactions are removed first, so that the earliest violation remains.
  constexpr std::size_t few = 64;  // so few are tried one by one, which gives a smaller result
  for (std::size_t chunk = kept.size() <= few ? 2 : kept.size(); chunk > 1 && limit > 0;) {
    chunk = (chunk + 1) / 2;
    for (std::size_t end = kept.size(); end > 0 && limit > 0;) {
      const std::size_t begin = end - std::min(end, chunk);
      std::vector<std::size_t> rest = kept;
      rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(begin),
                 rest.begin() + static_cast<std::ptrdiff_t>(end));
      if (has_violation(rest)) kept = std::move(rest);
      end = begin;
    }
  }
  return restricted_to(history, kept);
}

}  // namespace

std::vector<TxnOperation> shrink_violation(const std::vector<const TxnOperation*>& history,
                                           std::uint64_t limit, std::uint64_t trial_limit) {
  std::vector<TxnOperation> shrunk = shrink_once(history, limit, trial_limit);
  // A reader may have been kept only for the writes that it brings in. The next round can drop it.
  for (std::size_t before = history.size(); shrunk.size() < before;) {
    before = shrunk.size();
    shrunk = shrink_once(addresses_of(shrunk), limit, trial_limit);
  }
  return shrunk;
}

std::vector<const TxnOperation*> addresses_of(const std::vector<TxnOperation>& transactions) {
  std::vector<const TxnOperation*> addresses;
  for (const TxnOperation& transaction : transactions) addresses.push_back(&transaction);
  return addresses;
}

}  // namespace raft
