#pragma once
/// @file
/// Counts the marks that one step reaches. A path's size does not depend on how long its loops run.

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "analysis/trace/marks.h"

namespace raft {

/// The functions that ran in a step, in the order of their first calls. Not thread-safe.
struct CodePath {
  /// How often each mark of a pair was reached.
  struct Counter {
    static constexpr unsigned max_history = 3;
    std::array<std::uint32_t, 2> counts = {};
    std::uint32_t history = 0;  ///< bit i is set if visit i reached the odd mark
    friend bool operator==(const Counter&, const Counter&) = default;
  };
  /// All calls of one function.
  struct Call {
    const marks::Function* function = nullptr;
    std::size_t first_counter = 0;
    marks::Mark last_mark = 0;
    bool idle = false;     ///< part of a save or an apply that had nothing to do
    bool stopped = false;  ///< the program crashed or hung at `last_mark`
    friend bool operator==(const Call&, const Call&) = default;
  };

  std::vector<Call> calls;
  std::vector<Counter> counters;
  std::vector<marks::Mark> suspended = {};  ///< `last_mark` before each call that is in progress

  /// Counts one visit to a mark.
  void add(const marks::Function& function, marks::Mark mark);
  const Counter& counter(const Call& call, marks::Mark mark) const {
    return counters[call.first_counter + mark / 2U];
  }
  std::uint32_t count(const Call& call, marks::Mark mark) const {
    return counter(call, mark).counts[mark % 2U];
  }
  friend bool operator==(const CodePath&, const CodePath&) = default;
};

}  // namespace raft
