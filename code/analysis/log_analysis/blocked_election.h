#pragma once
/// @file
/// Counts the servers that must have denied a leader its votes. This is the argument that a person
/// would make, and it settles most impossible drawings without a search.

#include <vector>

#include "analysis/log_analysis/drawing.h"
#include "analysis/log_analysis/wording.h"

namespace raft::log_analysis {

/// A server whose log was ahead of the candidate's. Each blocker is a different server.
struct Blocker {
  enum class Kind {
    drawn_log,     ///< `server` has `log`, and cannot have received it later
    later_leader,  ///< the leader of `term` was elected with `log`, and cannot have received it
                   ///< later
    keeper,        ///< `log` survives on `server`, so some server had it all along
  };
  Kind kind = Kind::keeper;
  Log log;
  Server server = 0;
  Term term = 0;
};

/// A drawn term whose leader could not get a majority.
struct BlockedElection {
  /// Later terms without drawn entries may have had hidden leaders, which can deliver entries to a
  /// server after it has voted.
  enum class HiddenLeaders {
    are_irrelevant,  ///< the blockers stand, whatever they deliver
    free_too_few,    ///< they can free some blockers, but never enough
    may_help,        ///< only a search can tell
  };
  Term term = 0;
  std::vector<Blocker> blockers;
  HiddenLeaders hidden_leaders = HiddenLeaders::may_help;
  std::size_t max_freed = 0;  ///< if they free too few

  bool is_proof() const { return hidden_leaders != HiddenLeaders::may_help; }
};

/// The blocked elections, with the simplest argument first. The drawing must have none of the
/// faults that find_broken_property() reports.
std::vector<BlockedElection> find_blocked_elections(const Drawing& drawing, Term last_term);

/// Unless the election is a proof, a search must have found the drawing impossible.
Reason explain(const Drawing& drawing, Term last_term, const BlockedElection& election);

}  // namespace raft::log_analysis
