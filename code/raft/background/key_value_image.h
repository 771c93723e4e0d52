#pragma once
/// @file
/// The state of a key-value store as bytes: a line `key=value` for each key, in the order of the
/// keys. No key or value has a line's end in it (background/key_value_store.h).

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "raft/background/key_value_store.h"
#include "raft/core/state_image.h"

namespace raft {

/// A table as it was at one moment. It is copied for it; that is good enough for a table as small
/// as this one.
template <>
class ImageOf<KeyValueStore> {
 public:
  explicit ImageOf(const KeyValueStore& store) : values_(store.values()) {}

  /// How many bytes are still to come. O(number of keys).
  std::uint64_t size() const;
  /// The next bytes, at most so many; empty when all are out.
  std::string next(std::uint64_t most);

 private:
  KeyValueStore::Values values_;  // whose lines are still to come
  std::string line_;              // that is begun
};

/// Takes an image's bytes and makes a table of them again.
template <>
class RestoringOf<KeyValueStore> {
 public:
  void add(std::string_view piece);
  /// None, if what was added is no image.
  std::optional<KeyValueStore> finish() const;

 private:
  KeyValueStore store_;
  std::string line_;  // that has not ended
  bool sound_ = true;
};

}  // namespace raft
