#pragma once
/// @file
/// What is said when a named invariant is broken: enough to teach, not only to fail. The same is
/// said of a liveness demand (simulation/liveness_demand.h).

#include <optional>
#include <string>
#include <vector>

#include "raft/core/vocabulary.h"

namespace raft {

/// A broken invariant, or a demand that was not met in time.
struct Violation {
  std::string invariant = {};           ///< its name, e.g. "Leader Completeness"
  std::optional<ServerId> server = {};  ///< whose step broke it; none: nobody has done anything
  std::vector<std::string> facts = {};  ///< the two facts that contradict, a sentence each
  std::string clause = {};              ///< what the paper says, and where
  std::string likely_mistake = {};      ///< what usually causes this
};

}  // namespace raft
