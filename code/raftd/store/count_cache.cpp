#include "raftd/store/count_cache.h"

namespace raft::store {
namespace {

// A count that visits fewer entries is not worth evicting another for.
constexpr std::size_t min_entries_to_cache = 256;

// Whether `rest` is what remains of `whole` after some pages, in ascending or descending order.
bool is_remainder(const KeyRange& rest, const KeyRange& whole) {
  if (rest.end() == whole.end()) return rest.first() >= whole.first();
  return rest.first() == whole.first() && !rest.unbounded() && whole.reaches(rest.end());
}

// The part of `whole` that is not in `rest`.
KeyIndex::Count count_difference(const KeyIndex& index, const KeyRange& whole, const KeyRange& rest,
                                 Revision revision) {
  if (rest.end() != whole.end()) return index.count({rest.end(), whole.end()}, revision);
  if (rest.first() == whole.first()) return {};
  return index.count({whole.first(), rest.first()}, revision);
}

}  // namespace

std::int64_t CountCache::count(const KeyIndex& index, const KeyRange& range, Revision revision) {
  if (range.one_key() || !range.reaches(range.first())) return index.count(range, revision).keys;
  // count_difference() uses the first key as the end of a range, where a zero byte means "no end".
  const bool can_subtract = !KeyRange("", range.first()).unbounded();

  auto nearest = counts_.end();
  for (auto one = counts_.begin(); one != counts_.end(); ++one) {
    if (one->revision != revision || !is_remainder(range, one->range())) continue;
    if (one->first != range.first() && !can_subtract) continue;
    if (nearest == counts_.end() || is_remainder(one->range(), nearest->range())) nearest = one;
  }

  std::int64_t keys = 0;
  if (nearest != counts_.end()) {
    keys = nearest->keys - count_difference(index, nearest->range(), range, revision).keys;
    counts_.erase(nearest);
  } else {
    const KeyIndex::Count count = index.count(range, revision);
    if (count.entries_visited < min_entries_to_cache) return count.keys;
    keys = count.keys;
    if (counts_.size() == capacity) counts_.erase(counts_.begin());
  }
  counts_.push_back({.revision = revision,
                     .first = std::string(range.first()),
                     .end = std::string(range.end()),
                     .keys = keys});
  return keys;
}

}  // namespace raft::store
