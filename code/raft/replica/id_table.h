#pragma once
/// @file
/// Stores values under IDs that it chooses itself, so that a lookup is one array access.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace raft::net {

/// A value's slot is its ID modulo the number of slots. IDs increase, and skip the slots that are
/// in use, so there are no collisions. Not thread-safe.
template <class Value>
class IdTable {
 public:
  /// IDs start after `last_id`.
  explicit IdTable(std::uint64_t last_id) : last_id_(last_id), oldest_id_(last_id + 1) {}

  std::size_t size() const { return size_; }

  /// Adds a default value, and returns its ID. Invalidates pointers to other values.
  std::uint64_t add() {
    if (4 * size_ >= 3 * slots_.size()) grow();
    ++last_id_;
    while (slot(last_id_).value) ++last_id_;
    slot(last_id_).id = last_id_;
    slot(last_id_).value.emplace();
    ++size_;
    return last_id_;
  }

  /// Null if there is no such value.
  Value* find(std::uint64_t id) {
    Slot& found = slot(id);
    return found.value && found.id == id ? &*found.value : nullptr;
  }

  /// The value must exist.
  void erase(std::uint64_t id) {
    slot(id).value.reset();
    --size_;
  }

  /// Calls `visit(id, value)` for each value. It may erase values, but not add any.
  template <class Visitor>
  void for_each(Visitor visit) {
    // Only the slots of the IDs since the oldest value can be in use.
    const std::uint64_t count = std::min<std::uint64_t>(last_id_ + 1 - oldest_id_, slots_.size());
    std::uint64_t oldest = last_id_ + 1;
    for (std::uint64_t id = last_id_ + 1 - count; id <= last_id_; ++id) {
      Slot& current = slot(id);
      if (!current.value) continue;
      oldest = std::min(oldest, current.id);
      visit(current.id, *current.value);
    }
    oldest_id_ = oldest;  // only now, in case `visit` throws
  }

 private:
  struct Slot {
    std::uint64_t id = 0;
    std::optional<Value> value = {};
  };

  Slot& slot(std::uint64_t id) { return slots_[id & (slots_.size() - 1)]; }

  // IDs that differ modulo a number also differ modulo twice that number.
  void grow() {
    for (Slot& old : std::exchange(slots_, std::vector<Slot>(2 * slots_.size()))) {
      if (old.value) slot(old.id) = std::move(old);
    }
  }

  std::vector<Slot> slots_ = std::vector<Slot>(16);  // always a power of two
  std::size_t size_ = 0;
  std::uint64_t last_id_;
  std::uint64_t oldest_id_;  // no value has a lower ID
};

}  // namespace raft::net
