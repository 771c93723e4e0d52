#pragma once
/// @file
/// Grades one combination on one stream, in this process.

#include <cstdint>
#include <string>
#include <vector>

#include "battery.h"
#include "variations.h"

namespace raft::variations {

/// How much of a level to run.
struct Sample {
  unsigned percent = 100;     ///< of a scenario's seeds and of the fuzzer's, rounded up
  std::string scenario = {};  ///< only those whose path contains this; in level 16, a fuzzer seed
};

struct Rejection {
  std::string scenario;  ///< as in Sample
  LevelFailure failure;
};

struct Graded {
  std::uint64_t runs = 0;
  std::vector<Rejection> rejections = {};
};

Graded grade_combination(const Level& level, const Combination& combination, std::uint64_t stream,
                         const Sample& sample);

/// Whether the variation changes an output of a server in the level.
bool has_effect(const Variation& variation, const Level& level);

}  // namespace raft::variations
