// The tests of chapters 2 to CHAPTER, as one program. The script `run` compiles and starts it.

// The reader's files come first, so that their errors are the first that the compiler reports.
#if CHAPTER >= 6
#include "replica.h"
#include "storage.h"
#else
#include "raft.h"
#endif

#include "runner.h"

// clang-format off
#include "election_tests.h"
#if CHAPTER >= 3
#include "replication_tests.h"
#endif
#if CHAPTER >= 4
#include "safety_tests.h"
#endif
#if CHAPTER >= 5
#include "membership_tests.h"
#endif
#if CHAPTER >= 6
#include "cluster_tests.h"
#endif
#if CHAPTER >= 7
#include "storage_tests.h"
#endif
#if CHAPTER >= 8
#include "compaction_tests.h"
#endif
#if CHAPTER >= 9
#include "clients_tests.h"
#endif
#if CHAPTER >= 10
#include "availability_tests.h"
#endif
#if CHAPTER >= 11
#include "store_tests.h"
#endif
#if CHAPTER >= 12
#include "security_tests.h"
#endif
#if CHAPTER >= 13
#include "performance_tests.h"
#endif
// clang-format on

// The script runs the tests of the headers first, and compiles the programs only if those pass.
int main(int argc, char** argv) {
  const bool programs = argc > 1 && std::string(argv[1]) == "programs";
  if (!chapter_tests::run_tests(CHAPTER, programs)) return 1;
  if (programs) {
    std::printf("All %zu tests of chapter %d passed.\n", chapter_tests::all_tests.size(), CHAPTER);
  }
}
