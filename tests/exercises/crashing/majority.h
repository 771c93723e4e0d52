#pragma once
// An answer to exercise 1.1 that crashes.

#include "mistakes.h"

inline unsigned majority_of(unsigned voters) {
  make_mistake(voters);  // caller
  return (voters / 2) + 1;
}

inline unsigned failures_survived_by(unsigned /*voters*/) {}  // NOLINT: return
