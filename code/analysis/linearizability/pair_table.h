#pragma once
/// @file
/// Interning of pairs of numbers. Lists and trees built from interned pairs share their common
/// parts, and two of them are equal exactly if their IDs are.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace raft {

/// Gives each distinct pair an ID, counting up from 0, which is the ID of (0, 0). Not thread-safe.
class PairTable {
 public:
  using Id = std::uint32_t;
  using Pair = std::pair<Id, Id>;

  /// The ID of the pair, which is added if it is new. Amortized O(1).
  Id intern(Id first, Id second) {
    if (const auto id = find(first, second)) return *id;
    const auto id = static_cast<Id>(pairs_.size());
    pairs_.emplace_back(first, second);
    slots_[slot_of(pairs_.back())] = id;
    if (pairs_.size() * 2 > slots_.size()) {
      slots_.assign(slots_.size() * 2, 0);
      for (Id each = 1; each <= id; ++each) slots_[slot_of(pairs_[each])] = each;
    }
    return id;
  }

  /// The ID of the pair, if it has one.
  std::optional<Id> find(Id first, Id second) const {
    if (first == 0 && second == 0) return 0;
    const Id id = slots_[slot_of({first, second})];
    return id == 0 ? std::nullopt : std::optional(id);
  }

  Pair operator[](Id id) const { return pairs_[id]; }
  std::size_t size() const { return pairs_.size(); }

 private:
  // The slot that holds the pair, or the empty one in which it belongs.
  std::size_t slot_of(Pair pair) const {
    std::uint64_t hash = (std::uint64_t{pair.first} << 32 | pair.second) * 0x9e37'79b9'7f4a'7c15u;
    hash = (hash ^ hash >> 32) * 0x9e37'79b9'7f4a'7c15u >> 32;
    const std::size_t mask = slots_.size() - 1;
    std::size_t slot = hash & mask;
    while (slots_[slot] != 0 && pairs_[slots_[slot]] != pair) slot = (slot + 1) & mask;
    return slot;
  }

  std::vector<Pair> pairs_ = std::vector<Pair>(1);
  std::vector<Id> slots_ = std::vector<Id>(16);  // open addressing; 0 is an empty slot
};

}  // namespace raft
