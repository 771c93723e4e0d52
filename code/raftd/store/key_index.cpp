#include "raftd/store/key_index.h"

#include <utility>

namespace raft::store {

const Change* IndexEntry::at(Revision revision) const {
  if (latest.revision() <= revision) return &latest;
  const Change* found = nullptr;
  older.scan(
      older.begin(), older.from(revision + 1), Direction::descending,
      [](NoSummary) { return false; },
      [&](const Change& change) {
        found = &change;
        return false;
      });
  return found;
}

KeyIndex::Table::Iterator KeyIndex::find(std::string_view key) const {
  const auto entry = entries_.from(key);
  return entry != end() && entry->place() == key ? entry : end();
}

KeyIndex::Count KeyIndex::count(const KeyRange& range, Revision revision) const {
  Count count;
  scan(
      range, Direction::ascending,
      [&](const LiveKeys& subtree) {
        if (subtree.since > revision) return false;
        count.keys += subtree.live;
        return true;
      },
      [&](const IndexEntry& entry) {
        ++count.entries_visited;
        if (entry.live_at(entry.since <= revision ? entry.latest.revision() : revision))
          ++count.keys;
        return true;
      });
  return count;
}

std::uint64_t KeyIndex::live_bytes(const KeyRange& range) const {
  std::uint64_t bytes = 0;
  const auto add = [&](const LiveKeys& keys) {
    bytes += keys.bytes;
    return true;
  };
  scan(range, Direction::ascending, add,
       [&](const IndexEntry& entry) { return add(LiveKeys::of(entry)); });
  return bytes;
}

void KeyIndex::add(Table::Iterator entry, Change change) {
  const Revision revision = change.revision();
  if (entry == end()) {
    const IndexKey key(change->key);
    entries_.insert({.key = key, .latest = std::move(change), .since = revision});
    return;
  }
  entries_.update(entry, [&](IndexEntry& known) {
    if (known.latest.is_tombstone() != change.is_tombstone()) known.since = revision;
    known.older.insert(std::exchange(known.latest, std::move(change)));
    known.key = IndexKey(known.latest->key);
  });
}

void KeyIndex::trim(std::string_view key, Sequence end, std::vector<Change>& removed) {
  const auto entry = entries_.from(key);
  if (entry->latest.sequence() < end) {
    IndexEntry gone = entries_.extract(entry);
    while (!gone.older.empty()) removed.push_back(gone.older.extract(gone.older.begin()));
    removed.push_back(std::move(gone.latest));
    return;
  }
  ChangeTable& older = entries_.edit(entry).older;
  while (!older.empty() && older.begin()->sequence() < end) {
    removed.push_back(older.extract(older.begin()));
  }
}

}  // namespace raft::store
