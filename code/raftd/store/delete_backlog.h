#pragma once
/// @file
/// Deletes that have their revision, but whose tombstones are not all written yet. Writing a
/// million tombstones takes far longer than other clients should wait, so it is done in slices.
///
/// A key is *pending* if such a delete covers it and it was last written before that delete. No
/// request may read or write a pending key, so the set of pending keys only shrinks, and nothing
/// but the delete's range or lease has to be remembered.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "raftd/store/change.h"
#include "raftd/store/key_value.h"
#include "raftd/store/keyspace.h"
#include "raftd/store/leases.h"
#include "raftd/store/requests.h"

namespace raft::store {

/// A regular value. Every call must get the same keyspace and leases, or copies of them.
class DeleteBacklog {
 public:
  /// The most keys that one call of advance() examines.
  static constexpr std::size_t max_slice = 2'000;

  bool empty() const { return deletes_.empty(); }
  /// The revision of the oldest unfinished delete. The backlog must not be empty.
  Revision first_revision() const { return deletes_.front().revision; }

  /// Deletes the `count` keys of a range, in the keyspace's current transaction. None of them may
  /// be pending, and `count` must not be 0. advance() will examine up to `slice` keys at a time.
  void add(const KeyRange& range, std::uint64_t count, std::size_t slice, Keyspace& keys);
  /// The same for the keys that are attached to a lease.
  void add(LeaseId lease, std::uint64_t count, std::size_t slice, Keyspace& keys);

  /// Writes the next slice of tombstones. The backlog must not be empty.
  void advance(Keyspace& keys, Leases& leases);
  void finish(Keyspace& keys, Leases& leases);

  /// Whether the range may contain a pending key whose delete is visible at `revision` (0: the
  /// latest). Exact for a single key.
  bool touches(const KeyRange& range, Revision revision, const Keyspace& keys,
               const Leases& leases) const;
  /// Whether the current transaction has deleted the whole range with one deferred delete.
  bool covers(const KeyRange& range, const Keyspace& keys) const;
  /// Whether the request, or its authorization, may depend on a pending key.
  bool blocks(const Request& request, const Keyspace& keys, const Leases& leases) const;
  bool blocks(const Question& question, const Keyspace& keys, const Leases& leases) const;

 private:
  struct Delete {
    Revision revision = 0;
    LeaseId lease = 0;       // if not 0, only the keys attached to it are deleted
    std::string first = {};  // the part of the range that has not been examined
    std::string end = {};
    Sequence next_sequence = 0;
    std::uint64_t keys_left = 0;
    std::size_t slice = 0;

    KeyRange rest() const { return {first, end}; }
  };
  class Conflicts;

  void add(Delete deferred, Keyspace& keys);

  std::vector<Delete> deletes_;  // in history order
};

}  // namespace raft::store
