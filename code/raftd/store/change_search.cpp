#include "raftd/store/change_search.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

namespace raft::store {
namespace {

// Returns false if `visit` did.
template <class Visit>
bool visit_entry(const IndexEntry& entry, Revision first, const Visit& visit) {
  if (entry.latest.revision() < first) return true;
  for (auto change = entry.older.from(first); change != entry.older.end(); ++change) {
    if (!visit(*change)) return false;
  }
  return visit(entry.latest);
}

// The range's changes from `first` on, in history order. Returns nothing if finding them would take
// more than `budget` entries and changes.
std::optional<std::vector<const Change*>> changes_in_index(const KeyIndex& index,
                                                           const KeyRange& range,
                                                           const Change& first,
                                                           std::size_t budget) {
  std::vector<const Change*> changes;
  std::size_t cost = 0;
  const auto collect = [&](const Change& change) {
    if (change.sequence() >= first.sequence()) changes.push_back(&change);
    return ++cost <= budget;
  };
  index.scan(
      range, Direction::ascending, [](const LiveKeys&) { return false; },
      [&](const IndexEntry& entry) {
        return ++cost <= budget && visit_entry(entry, first.revision(), collect);
      });
  if (cost > budget) return std::nullopt;
  std::ranges::sort(changes, {}, &Change::sequence);
  return changes;
}

}  // namespace

// The cost of neither search is known in advance. So this reads the history, and each time the
// number of skipped changes doubles, it tries the index with that number as the budget.
void visit_changes(const Keyspace& keys, const KeyRange& range, Revision first,
                   const std::function<bool(const Change&)>& visit) {
  if (range.one_key()) {
    const auto entry = keys.index().find(range.first());
    if (entry != keys.index().end()) visit_entry(*entry, first, visit);
    return;
  }
  std::size_t skipped = 0;
  std::size_t budget = 32;
  for (auto change = keys.history().from(first); change != keys.history().end(); ++change) {
    if (range.contains((*change)->key)) {
      if (!visit(*change)) return;
    } else if (++skipped == budget) {
      if (const auto rest = changes_in_index(keys.index(), range, *change, budget)) {
        for (const Change* one : *rest) {
          if (!visit(*one)) break;
        }
        return;
      }
      budget *= 2;
    }
  }
}

Keyspace::History::Iterator search_run(const Keyspace& keys, SortedRun run, std::string_view key) {
  const Sequence last = run.first + run.size - 1;
  return keys.history().partition_point([&](const Change& change) {
    return change.sequence() < run.first || (change.sequence() < last && change->key < key);
  });
}

}  // namespace raft::store
