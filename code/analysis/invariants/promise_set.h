#pragma once
/// @file
/// Some of the promises that have names.

#include <cstdint>

namespace raft {

/// A set of values of the enumeration `Promise`, of which `last` is the last.
template <class Promise, Promise last>
class PromiseSet {
 public:
  constexpr PromiseSet() = default;
  static constexpr PromiseSet all() {
    PromiseSet set;
    set.bits_ = (1u << (static_cast<unsigned>(last) + 1)) - 1;
    return set;
  }

  constexpr bool empty() const { return bits_ == 0; }
  constexpr bool contains(Promise promise) const { return (bits_ & bit(promise)) != 0; }
  constexpr void add(Promise promise) { bits_ |= bit(promise); }
  friend constexpr bool operator==(PromiseSet, PromiseSet) = default;

 private:
  static constexpr std::uint32_t bit(Promise promise) {
    return 1u << static_cast<unsigned>(promise);
  }
  std::uint32_t bits_ = 0;
};

}  // namespace raft
