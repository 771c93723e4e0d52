#pragma once
/// @file
/// Keeps pagination at a past revision linear. Every page reports how many keys remain in the
/// range, and the index's counts do not help where keys were created or deleted after the revision.
/// But a past state never changes, so a page's count is the previous page's count minus the keys
/// between the two.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "raftd/store/key_index.h"
#include "raftd/store/key_value.h"

namespace raft::store {

/// Remembers the latest expensive counts of one index. It affects speed, but never a result.
class CountCache {
 public:
  /// The number of paginations that can proceed at once without evicting each other's counts.
  static constexpr std::size_t capacity = 64;

  /// The number of keys in the range at `revision`, which must be committed and not compacted.
  std::int64_t count(const KeyIndex& index, const KeyRange& range, Revision revision);
  void clear() { counts_.clear(); }

 private:
  struct Counted {
    Revision revision = 0;
    std::string first = {};
    std::string end = {};
    std::int64_t keys = 0;

    KeyRange range() const { return {first, end}; }
  };

  std::vector<Counted> counts_;  // least recently used first
};

}  // namespace raft::store
