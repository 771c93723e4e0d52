#pragma once
/// @file
/// A leader's state during a membership change.

#include <tuple>
#include <vector>

#include "raft/core/roster.h"
#include "raft/core/server_set.h"
#include "raft/membership/catch_up.h"

namespace raft {

/// A change that a leader has begun and whose entry is not yet in its log.
struct Change {
  ServerSet voters;                ///< the voters when it is done
  ServerSet learners;              ///< likewise
  Roster roster;                   ///< likewise
  std::vector<CatchUp> newcomers;  ///< those that have to catch up

  auto fields() const { return std::tie(voters, learners, roster, newcomers); }
  friend bool operator==(const Change&, const Change&) = default;
};

}  // namespace raft
