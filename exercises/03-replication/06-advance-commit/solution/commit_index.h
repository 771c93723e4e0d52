#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <vector>

#include "raft/core/majority.h"

/// Returns the highest index that a majority stores.
/// @param leaders_last  the last index in the leader's own log
/// @param match         the match index of each follower
inline std::uint64_t commit_index(std::uint64_t leaders_last, std::vector<std::uint64_t> match) {
  match.push_back(leaders_last);
  std::sort(match.begin(), match.end(), std::greater<>());
  return match[raft::majority_of(static_cast<unsigned>(match.size())) - 1];
}
