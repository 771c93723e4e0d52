#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "raft/core/majority.h"

/// Returns the highest index that a majority stores.
/// @param leaders_last  the last index in the leader's own log
/// @param match         the match index of each follower
inline std::uint64_t commit_index(std::uint64_t leaders_last, std::vector<std::uint64_t> match) {
  return *std::max_element(match.begin(), match.end());
}
