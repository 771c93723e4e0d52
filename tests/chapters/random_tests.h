#pragma once
// Random runs of everything that the program can do at the end of the current chapter.

#include "random_run.h"

namespace chapter_tests {

SECTION(CHAPTER, "");

// The later programs take longer for each run.
#ifndef RANDOM_RUNS
#define RANDOM_RUNS (CHAPTER <= 4 ? 20 : 8)
#endif

inline void run_seeds(const Ids& voters, ServerId servers) {
  for (unsigned seed = 1; seed <= RANDOM_RUNS; ++seed) {
    restart_cpu_limit();
    RandomRun(seed, voters, servers).run();
  }
}

RANDOM_TEST(three_servers_survive_random_faults) { run_seeds({1, 2, 3}, 3); }

RANDOM_TEST(five_servers_survive_random_faults) { run_seeds({1, 2, 3, 4, 5}, 5); }

#if CHAPTER >= 5
RANDOM_TEST(membership_changes_survive_random_faults) { run_seeds({1, 2, 3}, 5); }
#endif

}  // namespace chapter_tests
