#pragma once
// Shortens a failing schedule.

#include <iterator>
#include <string>
#include <utility>

#include "simulator.h"

namespace plain {

// Deletes blocks of actions for as long as the schedule still violates the same invariant.
inline Schedule shrink_with(auto test, Schedule schedule) {
  const std::string violation = test(schedule);
  for (auto length = std::ssize(schedule) / 2; length > 0; --length) {
    for (auto start = std::ssize(schedule) - length; start >= 0; --start) {
      Schedule shorter = schedule;
      const auto block = shorter.begin() + start;
      shorter.erase(block, block + length);
      if (test(shorter) == violation) return shrink_with(test, std::move(shorter));
    }
  }
  return schedule;
}

// Shrinks a schedule that violates one of the checker's invariants.
inline Schedule shrink(Schedule schedule) { return shrink_with(replay, std::move(schedule)); }

}  // namespace plain
