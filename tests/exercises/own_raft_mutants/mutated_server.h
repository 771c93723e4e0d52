#pragma once
/// @file
/// The reference solution with every mutant compiled in. RAFT_MUTANT in the environment selects
/// one. A reader's class has its own Message type, so it is compiled apart from the simulator.

#include <memory>
#include <vector>

#include "stranger.h"

namespace raft {

/// The reference as a reader has it at `level`: pre-vote from level 23, check-quorum from 24.
void select_rules_of_level(unsigned level);

/// A server that runs the selected mutant.
std::unique_ptr<Stranger> make_mutated_server(const Setup& setup, const Saved& saved);

/// The mutants whose place this thread has reached since the last call.
std::vector<int> take_reached_mutants();

}  // namespace raft
