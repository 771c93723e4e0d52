#pragma once
/// @file
/// Forwarding header: new code should include bugs/mutant.h.

#include <utility>

#include "bugs/mutant.h"
#include "zoo/zoo.h"

namespace raft {

template <class... Mutants>
Bug spoiled(Bug bug) {
  return mutant<Mutants...>(std::move(bug));
}

}  // namespace raft
