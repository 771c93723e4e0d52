#include "raftd/store/range.h"

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "raftd/store/prefetch.h"

namespace raft::store {
namespace {

using Found = std::vector<const Shared<KeyValue>*>;

bool within(Revision revision, Revision least, Revision most) {
  return (least == 0 || revision >= least) && (most == 0 || revision <= most);
}

bool is_shown(const KeyValue& kv, const Range& range) {
  return within(kv.mod_revision, range.min_mod_revision, range.max_mod_revision) &&
         within(kv.create_revision, range.min_create_revision, range.max_create_revision);
}

// Sorts the first `limit` keys into place. Ties are broken by key, always in ascending order.
template <class Part>
void sort_by(Part part, SortOrder order, std::size_t limit, Found& found) {
  const auto before = [&](const Shared<KeyValue>* a, const Shared<KeyValue>* b) {
    const std::strong_ordering compared = std::invoke(part, **a) <=> std::invoke(part, **b);
    if (compared == 0) return (*a)->key < (*b)->key;
    return order == SortOrder::descend ? compared > 0 : compared < 0;
  };
  if (limit >= found.size()) return std::sort(found.begin(), found.end(), before);
  const auto last = found.begin() + static_cast<std::ptrdiff_t>(limit);
  std::partial_sort(found.begin(), last, found.end(), before);
}

void sort(const Range& range, std::size_t limit, Found& found) {
  switch (range.sort_target) {
    case SortTarget::key:
      return;  // the index was read in this order
    case SortTarget::version:
      return sort_by(&KeyValue::version, range.sort_order, limit, found);
    case SortTarget::create:
      return sort_by(&KeyValue::create_revision, range.sort_order, limit, found);
    case SortTarget::mod:
      return sort_by(&KeyValue::mod_revision, range.sort_order, limit, found);
    case SortTarget::value:
      return sort_by(&KeyValue::value, range.sort_order, limit, found);
  }
}

Shared<KeyValue> without_value(const KeyValue& kv) {
  return KeyValue{.key = kv.key,
                  .create_revision = kv.create_revision,
                  .mod_revision = kv.mod_revision,
                  .version = kv.version,
                  .lease = kv.lease};
}

}  // namespace

std::optional<Error> objection_to(Revision revision, const Keyspace& keys) {
  if (revision > keys.revision()) return Error::future_revision;
  if (revision > 0 && revision < keys.compacted()) return Error::compacted;
  return std::nullopt;
}

bool has_filter(const Range& range) {
  return range.min_mod_revision != 0 || range.max_mod_revision != 0 ||
         range.min_create_revision != 0 || range.max_create_revision != 0;
}

bool passes_filters(const KeyValue& kv, const Range& range) { return is_shown(kv, range); }

RangeResponse read(const Range& range, const Keyspace& keys) {
  ResponseBudget budget;
  return read(range, keys, budget);
}

RangeResponse read(const Range& range, const Keyspace& keys, ResponseBudget& budget) {
  if (!budget.collecting()) return {};
  const KeyRange wanted(range.key, range.range_end);
  const Revision revision = range.revision > 0 ? range.revision : Keyspace::latest;
  if (range.count_only) return {.count = keys.count(wanted, revision)};

  const bool by_key = range.sort_target == SortTarget::key;
  const bool descending = by_key && range.sort_order == SortOrder::descend;
  Found found;
  const auto limit = range.limit > 0 ? static_cast<std::uint64_t>(range.limit) : found.max_size();
  // More keys than this exceed the budget even if they are empty.
  const std::uint64_t affordable = budget.left() / KeyValue::numbers_and_lengths;
  const std::uint64_t enough = limit > affordable ? affordable : by_key ? limit : unlimited;
  RangeResponse response;
  const auto collect = [&](const Shared<KeyValue>& kv) {
    ++response.count;
    if (is_shown(*kv, range)) found.push_back(&kv);
    return found.size() <= enough;
  };
  keys.visit(wanted, revision, collect, descending ? Direction::descending : Direction::ascending);
  response.more = found.size() > limit;
  const std::size_t shown = response.more ? static_cast<std::size_t>(limit) : found.size();
  if (!budget.take(shown * KeyValue::numbers_and_lengths)) return {};
  if (by_key && response.more) response.count = keys.count(wanted, revision);

  sort(range, shown, found);
  response.kvs.reserve(shown);
  for (std::size_t i = 0; i < shown; ++i) {
    prefetch_after(i, shown, [&](std::size_t n) -> const KeyValue& { return **found[n]; });
    const KeyValue& kv = **found[i];
    if (!budget.take(kv.key.size() + (range.keys_only ? 0 : kv.value.size()))) return {};
    response.kvs.push_back(range.keys_only ? without_value(kv) : *found[i]);
  }
  return response;
}

}  // namespace raft::store
