#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

using Counts = std::vector<std::uint64_t>;

/// Merges the clock on a received message, `theirs`, into the receiver's clock, `mine`.
inline Counts learned(Counts mine, const Counts& theirs) {
  return mine;
}

/// Whether the event with clock `a` happened before the event with clock `b`.
inline bool happened_before(const Counts& a, const Counts& b) {
  return a < b;
}

/// Whether the events are different and neither happened before the other.
inline bool concurrent(const Counts& a, const Counts& b) {
  return false;
}
