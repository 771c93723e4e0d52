#pragma once

#include <cstdint>

#include "raft/core/random.h"

/// Returns an election timeout in ticks, from `low` to `high` inclusive.
inline std::uint32_t patience(std::uint32_t low, std::uint32_t high, raft::Random& random) {
  return low;
}
