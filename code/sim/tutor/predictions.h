#pragma once
/// @file
/// To break is to take a rule away, predict, and run. Nothing is run before everything is
/// predicted.

#include <string>
#include <string_view>

#include "sim/tutor/judged_answers.h"
#include "sim/tutor/verdict.h"

namespace raft::tutor {

/// A run without one of its rules.
struct BrokenRule {
  std::string scenario = {};
  std::string without = {};
  std::string breaks = {};  ///< the invariant that breaks then
  std::string run = {};     ///< where no scenario can play it: the run, as a test has proved it
};

/// To read is to look at a run, and say what it means.
Verdict read(std::string_view mine, const Key& key);

/// What came of the run, and which predictions were right.
Verdict predicted(std::string_view mine, const Key& key, const BrokenRule& rule);

}  // namespace raft::tutor
