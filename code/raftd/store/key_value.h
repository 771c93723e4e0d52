#pragma once
/// @file
/// A key at one revision, and ranges of keys.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "raft/core/shared.h"

namespace raft::store {

/// The store's own time. It is 1 at the start, and grows by one with each transaction that changes
/// a key; all that one transaction changes has one revision.
using Revision = std::int64_t;
/// The name of a lease; 0 is none.
using LeaseId = std::int64_t;

/// What a key was given by one change. Immutable, and shared by all that hold it (core/shared.h):
/// the history, the answer to a reader, and the events of a thousand watches have these bytes once.
struct KeyValue {
  std::string key = {};
  Revision create_revision = 0;  ///< of the change since which the key has been there
  Revision mod_revision = 0;     ///< of this change
  std::int64_t version = 0;      ///< how many changes since then, this one included; 0: deleted
  std::string value = {};
  LeaseId lease = 0;  ///< with which the key ends; 0: none

  /// This change has deleted the key.
  bool deleted() const { return version == 0; }
  /// What it takes in a snapshot, in bytes (store/fields_as_bytes.h).
  std::uint64_t bytes() const { return numbers_and_lengths + key.size() + value.size(); }
  static constexpr std::uint64_t numbers_and_lengths = 4 * 8 + 2 * 4;

  static auto parts(auto& self) {
    return std::tie(self.key, self.create_revision, self.mod_revision, self.version, self.value,
                    self.lease);
  }
  friend bool operator==(const KeyValue&, const KeyValue&) = default;
};

/// A change, as a watch tells it.
struct Event {
  Shared<KeyValue> kv = {};                      ///< deleted(): it is a DELETE, otherwise a PUT
  std::optional<Shared<KeyValue>> prev_kv = {};  ///< what was there before, if one asked for it

  std::uint64_t bytes() const { return kv->bytes() + (prev_kv ? (*prev_kv)->bytes() : 0); }
  friend bool operator==(const Event&, const Event&) = default;
};

/// Which keys a request is about, by the rule of etcd: without `range_end` it is `key` alone; with
/// the one byte 0 as `range_end` it is `key` and all behind it; otherwise all from `key` to before
/// `range_end`. Refers to the bytes that it was made of.
class KeyRange {
 public:
  KeyRange(std::string_view key, std::string_view range_end) : key_(key), end_(range_end) {}

  std::string_view first() const { return key_; }
  bool one_key() const { return end_.empty(); }
  bool unbounded() const { return end_ == all_behind; }
  /// The first key behind the range, unless it is one key or unbounded.
  std::string_view end() const { return end_; }
  /// Whether `key`, which is not before first(), is in the range.
  bool reaches(std::string_view key) const {
    return one_key() ? key == key_ : unbounded() || key < end_;
  }
  bool contains(std::string_view key) const { return key >= key_ && reaches(key); }

 private:
  static constexpr std::string_view all_behind{"\0", 1};

  std::string_view key_;
  std::string_view end_;
};

}  // namespace raft::store
