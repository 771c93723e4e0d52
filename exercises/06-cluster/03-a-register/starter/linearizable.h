#pragma once

#include <vector>

struct Operation {
  int called = 0;
  int returned = 0;
  bool write = false;
  int value = 0;  ///< written, or read
};

/// Whether the history is linearizable for a register whose initial value is 0.
inline bool linearizable(const std::vector<Operation>& history) {
  // Checks each read by itself: it must return 0 or the value of a write that had started.
  for (const Operation& read : history) {
    if (read.write) continue;
    bool possible = read.value == 0;
    for (const Operation& write : history) {
      possible |= write.write && write.value == read.value && write.called < read.returned;
    }
    if (!possible) return false;
  }
  return true;
}
