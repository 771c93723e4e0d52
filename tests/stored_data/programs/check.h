#pragma once
// The only assertion that these programs need; it saves compiling GoogleTest into each.

#include <cstdio>
#include <cstdlib>

/// Ends the program with status 1 unless `condition` is true.
inline void check(bool condition, const char* expectation) {
  if (condition) return;
  std::fprintf(stderr, "failed: %s\n", expectation);
  std::exit(1);
}
