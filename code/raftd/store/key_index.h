#pragma once
/// @file
/// The keyspace's index: the changes of each key, sorted by key. Each subtree records how many of
/// its keys exist, so that a range is counted, and deleted keys are skipped, without visiting them.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "raftd/store/change.h"
#include "raftd/store/key_value.h"
#include "raftd/store/sorted_table.h"

namespace raft::store {

/// The key of an index entry. A short key is copied, so that comparing it follows no pointer. A
/// long one refers to the bytes it was made from, which saves an allocation.
class IndexKey {
 public:
  IndexKey() = default;
  explicit IndexKey(std::string_view key)
      : data_(key.data()), size_(static_cast<std::uint32_t>(key.size())) {
    if (size_ <= copy_.size()) std::ranges::copy(key, copy_.begin());
  }

  std::string_view view() const { return {size_ <= copy_.size() ? copy_.data() : data_, size_}; }

 private:
  const char* data_ = nullptr;
  std::uint32_t size_ = 0;
  std::array<char, 20> copy_ = {};
};

/// The stored changes of one key.
struct IndexEntry {
  IndexKey key = {};  ///< Made from the key in `latest`.
  Change latest = {};
  Revision since = 0;      ///< The key has existed, or been deleted, since this revision.
  ChangeTable older = {};  ///< The changes before `latest`.

  std::string_view place() const { return key.view(); }
  /// The last change up to `revision`, or null if there is none.
  const Change* at(Revision revision) const;
  /// Like at(), but null if that change is a tombstone.
  const Change* live_at(Revision revision) const {
    const Change* const change = latest.revision() <= revision ? &latest : at(revision);
    return change == nullptr || change->is_tombstone() ? nullptr : change;
  }
};

/// The summary of a subtree of the index: `live` keys exist at every revision from `since` on.
struct LiveKeys {
  std::int64_t live = 0;
  Revision since = 0;
  std::uint64_t bytes = 0;  ///< The size of those keys and their values at the latest revision.

  static LiveKeys of(const IndexEntry& entry) {
    if (entry.latest.is_tombstone()) return {.since = entry.since};
    return {.live = 1, .since = entry.since, .bytes = entry.latest->bytes()};
  }
  void add(const LiveKeys& other) {
    live += other.live;
    bytes += other.bytes;
    since = std::max(since, other.since);
  }
  /// Leaves `since` unchanged. A value that is too high only makes a scan enter the subtree.
  void remove(const LiveKeys& other) {
    live -= other.live;
    bytes -= other.bytes;
  }
};

/// A regular value that is copied in O(1). For threads, see SortedTable.
class KeyIndex {
 public:
  using Table = SortedTable<IndexEntry, &IndexEntry::place, LiveKeys>;

  /// The result of count().
  struct Count {
    std::int64_t keys = 0;
    std::size_t entries_visited = 0;  ///< The cost of counting them.
  };

  /// The key's entry, or end().
  Table::Iterator find(std::string_view key) const;
  Table::Iterator end() const { return entries_.end(); }
  /// Scans the entries of a range, as SortedTable::scan() does.
  template <class Skip, class Visit>
  void scan(const KeyRange& range, Direction direction, Skip skip, Visit visit) const {
    if (range.one_key()) {
      if (const IndexEntry* const entry = entries_.find(range.first())) visit(*entry);
    } else if (range.reaches(range.first())) {
      const auto last = range.unbounded() ? end() : entries_.from(range.end());
      entries_.scan(entries_.from(range.first()), last, direction, skip, visit);
    }
  }
  /// Counts the keys of the range that exist at `revision`. O(log n), plus O(log n) for each key
  /// of the range that was created or deleted after that revision, and at most O(keys in the
  /// range).
  Count count(const KeyRange& range, Revision revision) const;
  /// The sum of KeyValue::bytes() over the range at the latest revision. O(log n).
  std::uint64_t live_bytes(const KeyRange& range) const;

  /// Adds a key's newest change. `entry` is the result of find() for that key.
  void add(Table::Iterator entry, Change change);
  /// Moves the key's changes before `end` to `removed`. The key must have an entry.
  void trim(std::string_view key, Sequence end, std::vector<Change>& removed);

 private:
  Table entries_;
};

}  // namespace raft::store
