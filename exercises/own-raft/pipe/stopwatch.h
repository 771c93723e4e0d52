#pragma once
/// @file
/// Measures a reply's time as if the program had a core to itself. grader/stopwatch.py does the
/// same for a whole run.

#include <algorithm>
#include <chrono>
#include <optional>

#include "process_tree.h"

namespace raft {

/// Adds the CPU time to the time in which every thread slept. Neither depends on the load.
class Stopwatch {
 public:
  using Duration = std::chrono::nanoseconds;

  /// Takes the time since the last sample. The first sample only starts the stopwatch.
  void add(Duration elapsed, const Usage& usage) {
    if (!first_cpu_time_) {
      first_cpu_time_ = usage.cpu_time;
      return;
    }
    // A process that ends can take its CPU time with it.
    cpu_time_ = std::max(cpu_time_, usage.cpu_time - *first_cpu_time_);
    (usage.is_busy ? busy_ : idle_) += elapsed;
  }

  Duration time() const { return idle_ + std::max(cpu_time_, busy_ / max_slowdown); }

 private:
  // A wait for a core or for the disk can be endless too, so it counts, but this many times slower.
  static constexpr int max_slowdown = 20;

  std::optional<Duration> first_cpu_time_;
  Duration cpu_time_{}, busy_{}, idle_{};
};

}  // namespace raft
