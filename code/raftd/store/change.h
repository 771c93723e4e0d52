#pragma once
/// @file
/// A change of one key, as the keyspace stores it in its history and its index.

#include <cstdint>
#include <utility>

#include "raft/core/shared.h"
#include "raftd/store/key_value.h"
#include "raftd/store/sorted_table.h"

namespace raft::store {

/// The number of a change among all that a keyspace has stored. It orders the changes of one
/// revision. It is local to a server, and is not in snapshots.
using Sequence = std::uint64_t;

/// A shared KeyValue, with the fields that searches need stored beside the pointer. Following the
/// pointer for each comparison would cost a cache miss. Changes are equal if their KeyValues are.
class Change : public Shared<KeyValue> {
 public:
  Change() = default;
  Change(Shared<KeyValue> kv, Sequence sequence = 0, bool supersedes = false)
      : Shared<KeyValue>(std::move(kv)),
        revision_((*this)->mod_revision),
        packed_(sequence << 2 | (supersedes ? 2U : 0U) | ((*this)->deleted() ? 1U : 0U)) {}

  Revision revision() const { return revision_; }
  Sequence sequence() const { return packed_ >> 2; }
  /// Whether the key had an earlier change when this one was stored.
  bool supersedes() const { return (packed_ & 2) != 0; }
  /// Whether the change deleted the key.
  bool is_tombstone() const { return (packed_ & 1) != 0; }

 private:
  Revision revision_ = 0;
  std::uint64_t packed_ = 0;
};

/// Changes in the order in which they were made.
using ChangeTable = SortedTable<Change, &Change::revision>;

}  // namespace raft::store
