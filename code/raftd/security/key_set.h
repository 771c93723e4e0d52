#pragma once
/// @file
/// A set of keys that is made of ranges. It answers the one question of every permission: is all of
/// this range in it? Ranges that meet are joined, so a range may be covered by several together.

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "raftd/store/key_value.h"

namespace raft::security {

/// A regular value.
class KeySet {
 public:
  /// Nothing, if there is no key in the range. O(log n + ranges that are joined).
  void add(const store::KeyRange& range);
  /// Of a range without a key, whether its first one is in the set. O(log n).
  bool covers(const store::KeyRange& range) const;
  /// The first key from `key` on that is not in the set, or nothing if all of them are. O(log n).
  std::optional<std::string> first_missing(std::string_view key) const;

  friend bool operator==(const KeySet&, const KeySet&) = default;

 private:
  // The first key that is not in a range any more; or there is none.
  struct End {
    bool nowhere = false;
    std::string key = {};

    friend auto operator<=>(const End&, const End&) = default;
  };
  static End end_of(const store::KeyRange& range);

  std::map<std::string, End, std::less<>> ranges_;  // by their first keys; none meets another
};

}  // namespace raft::security
