#pragma once
/// @file
/// Keys with revisions. There are two tables of the same changes. The history has them in the order
/// in which they were made; it is what watches, snapshots and hashes read. The index has for each
/// key its own; it is what readers look into. The history is the truth, and the index can be made
/// of it again.
///
/// Nothing is ever overwritten, so the state after any revision can still be read, while writes go
/// on. Until it is compacted: compact(r) forgets what was superseded before r. From then on nobody
/// is told of it; the memory comes back bit by bit, by tidy().
///
/// A transaction writes at the revision after revision(), and commit() makes that the present one.
/// So a read at revision() in the middle of it still sees the state before it.

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/core/shared.h"
#include "raftd/store/change.h"
#include "raftd/store/count_cache.h"
#include "raftd/store/key_index.h"
#include "raftd/store/key_value.h"
#include "raftd/store/requests.h"
#include "raftd/store/responses.h"
#include "raftd/store/sequence_set.h"
#include "raftd/store/sorted_table.h"

namespace raft::store {

/// Consecutive changes of the history that are in key order: the tombstones of a deferred delete.
struct SortedRun {
  Sequence first = 0;
  std::uint64_t size = 0;
};

/// A regular value that is cheap to copy. For threads, see SortedTable. In addition, only one
/// thread at a time may read each copy, because count() updates that copy's cache.
class Keyspace {
 public:
  using History = ChangeTable;
  /// What is written of a transaction that goes on can be read, too.
  static constexpr Revision latest = std::numeric_limits<Revision>::max();

  Keyspace() = default;
  /// Of a snapshot, whose history comes by restore().
  Keyspace(Revision revision, Revision compacted) : revision_(revision), compacted_(compacted) {}

  Revision revision() const { return revision_; }
  /// The same, or the next one if a transaction goes on and has changed something.
  Revision revision_in_transaction() const;
  /// No state before this revision is known; 0: all are.
  Revision compacted() const { return compacted_; }
  const History& history() const { return history_; }
  const KeyIndex& index() const { return index_; }
  /// Whether this change of the history is forgotten, and still there. O(log n), if any is.
  bool is_forgotten(const KeyValue& change) const;
  /// The run that starts with this change, or an empty one. Only the latest runs are remembered.
  SortedRun run_from(const Change& change) const;
  /// What the history takes as bytes, in a snapshot.
  std::uint64_t bytes() const { return bytes_; }

  /// The key in the state after `revision`; null if it is not there. O(log n).
  const Shared<KeyValue>* find(std::string_view key, Revision revision = latest) const;
  /// Calls `visit` with each key of the range that is there, in their order, until it says false.
  template <class Visit>
  void visit(const KeyRange& range, Revision revision, Visit visit,
             Direction direction = Direction::ascending) const;
  /// The number of keys that visit() would find. O(log n) at the latest revision. For the cost at
  /// earlier ones, see KeyIndex::count() and CountCache.
  std::int64_t count(const KeyRange& range, Revision revision) const;
  /// The sum of KeyValue::bytes() over the range at the latest revision. O(log n).
  std::uint64_t live_bytes(const KeyRange& range) const { return index_.live_bytes(range); }

  using Before = std::optional<Shared<KeyValue>>;
  /// @param value, lease  none: as it was  @return what was there before
  Before put(std::string_view key, std::optional<std::string> value, std::optional<LeaseId> lease);
  /// The key must be there.
  void remove(std::string_view key);
  /// Makes the transaction a new revision, with room at this point of the history for `count`
  /// tombstones in key order. Returns the sequence number of the first. See store/delete_backlog.h.
  Sequence reserve(std::uint64_t count);
  /// Writes one of those tombstones. The key must exist, and be unchanged since reserve().
  void remove_reserved(std::string_view key, Revision revision, Sequence sequence);
  /// Ends a transaction. If it has changed anything, that is a new revision.
  void commit();

  /// Takes up the next change of a snapshot's history, which must not be older than the last.
  /// @return what was there before
  Before restore(Shared<KeyValue> change);

  /// @param revision  from compacted() + 1 to revision(). O(1).
  void compact(Revision revision);
  /// Does part of the work of freeing compacted changes: as much as it takes to free `changes` of
  /// them, at O(log n) each. No response depends on it.
  void tidy(std::size_t changes);
  /// Whether tidy() has work left.
  bool needs_tidy() const { return marking_ || !obsolete_.empty() || tidy_target_ < compacted_; }

  friend bool operator==(const Keyspace& a, const Keyspace& b) {
    return a.revision_ == b.revision_ && a.compacted_ == b.compacted_ && a.history_ == b.history_;
  }

 private:
  std::size_t mark(std::size_t budget);
  std::size_t sweep(std::size_t budget);
  void trim_key(const Change& change, std::vector<Change>& removed);
  History::Iterator seek(Sequence sequence) const;

  // Adds what `change_of` makes of what was there before; the key is looked up once.
  template <class ChangeOf>
  Before change(std::string_view key, ChangeOf change_of);

  History history_;
  KeyIndex index_;
  mutable CountCache counts_;
  Revision revision_ = 1;
  Revision compacted_ = 0;
  std::uint64_t bytes_ = 0;
  Sequence next_sequence_ = 0;
  Revision reserved_ = 0;  // the revision of the last reserve()
  std::vector<SortedRun> runs_;

  Revision tidy_target_ = 0;         // the compaction that tidy() is working on, or finished last
  std::optional<Sequence> marking_;  // the next change that mark() examines, while it has any left
  SequenceSet obsolete_;             // removed from the index, but still in the history
};

template <class Visit>
void Keyspace::visit(const KeyRange& range, Revision revision, Visit visit,
                     Direction direction) const {
  index_.scan(
      range, direction,
      [&](const LiveKeys& subtree) { return subtree.live == 0 && subtree.since <= revision; },
      [&](const IndexEntry& entry) {
        const Shared<KeyValue>* const kv = entry.live_at(revision);
        return kv == nullptr || visit(*kv);
      });
}

}  // namespace raft::store
