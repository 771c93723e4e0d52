#pragma once
// Random runs of everything that the program can do at the end of the current chapter.

#include "random_run.h"

namespace chapter_tests {

SECTION(CHAPTER, "");

// The later programs take longer for each run.
#ifndef RANDOM_RUNS
#define RANDOM_RUNS (CHAPTER <= 4 ? 20 : 8)
#endif

inline void run_seeds(ServerId voters, unsigned seeds) {
  for (unsigned seed = 1; seed <= seeds; ++seed) {
    restart_cpu_limit();
    RandomRun(seed, subset((1U << voters) - 1), voters).run();
  }
}

RANDOM_TEST(three_servers_survive_random_faults) { run_seeds(3, RANDOM_RUNS); }

RANDOM_TEST(five_servers_survive_random_faults) { run_seeds(5, RANDOM_RUNS / 2); }

RANDOM_TEST(one_two_or_four_servers_survive_random_faults) {
  for (const ServerId voters : {1U, 2U, 4U}) run_seeds(voters, RANDOM_RUNS / 4);
}

#if CHAPTER >= 5
RANDOM_TEST(membership_changes_survive_random_faults) {
  for (unsigned seed = 1; seed <= RANDOM_RUNS * 5 / 4; ++seed) {
    restart_cpu_limit();
    RandomRun run(seed, subset((2U << seed % 5) - 1), 5);
    run.changes_voters = true;
    run.run();
  }
}
#endif

}  // namespace chapter_tests
