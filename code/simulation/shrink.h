#pragma once
/// @file
/// Forwarding header: new code should include scenario/shrink.h.

#include <cstddef>
#include <functional>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "scenario/shrink.h"

namespace raft {

/// Shrinks a list of lines instead of a list of line numbers.
inline std::vector<std::string> shrink(
    const std::vector<std::string>& lines,
    const std::function<bool(const std::vector<std::string>&)>& still_fails,
    std::size_t most_trials = 2000) {
  const auto select = [&](const std::vector<std::size_t>& indexes) {
    std::vector<std::string> selected;
    selected.reserve(indexes.size());
    for (const std::size_t index : indexes) selected.push_back(lines[index]);
    return selected;
  };
  const auto fails = [&](const std::vector<std::size_t>& indexes) {
    return still_fails(select(indexes));
  };
  std::vector<std::size_t> all(lines.size());
  std::iota(all.begin(), all.end(), std::size_t{0});
  return select(shrink(std::move(all), fails, most_trials));
}

}  // namespace raft
