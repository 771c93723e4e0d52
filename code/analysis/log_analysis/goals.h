#pragma once
/// @file
/// The drawn logs as the goals of a search, and which logs can still lead to them.

#include <array>
#include <cstddef>
#include <vector>

#include "analysis/log_analysis/log_tree.h"

namespace raft::log_analysis {

/// For each server, the logs that it may have.
using LogSets = std::array<LogSet, max_servers>;

class Goals {
 public:
  /// The tree must outlive this.
  Goals(const Drawing& drawing, const LogTree& tree, Term last_term)
      : tree_(tree),
        later_(last_term + 2),
        last_leader_is_known_(drawing.is_complete() && last_term > drawing.highest_term()) {
    for (const auto& log : drawing.logs) goals_.push_back(log ? tree.id_of(*log) : no_log);
    for (Server server = 0; last_leader_is_known_ && server < goals_.size(); ++server) {
      if (!can_win(drawing.given(), server)) continue;
      last_leader_delivers_ = last_leader_delivers_ | tree.prefixes(goals_[server]);
    }
    for (Term term = last_term; term > 0; --term) {
      const LogTree::Leader& leader = tree.leader(term);
      Later& later = later_[term] = later_[term + 1];
      if (leader.is_drawn) {
        later.delivered = later.delivered | tree.prefixes(leader.ends_with);
        later.elected_with = later.elected_with | LogSet::of(leader.elected_with);
        later.created =
            later.created | (tree.prefixes(leader.ends_with) - tree.prefixes(leader.elected_with));
      } else {
        ++later.hidden_terms;
      }
    }
  }

  /// The server's drawn log, or no_log if it is not given.
  LogId operator[](Server server) const { return goals_[server]; }
  const std::vector<LogId>& all() const { return goals_; }
  /// The number of terms without drawn entries, from `term` on.
  std::size_t hidden_terms(Term term) const { return later_[term].hidden_terms; }
  /// A hidden leader of the last term still has the log that it won with, so that log is drawn.
  bool last_leader_is_known() const { return last_leader_is_known_; }

  /// Removes logs that cannot help any more, when `term` begins and at most `hidden` more hidden
  /// leaders may follow. Returns false if a goal is out of reach.
  bool prune(Term term, LogSets& sets, std::size_t hidden) const {
    const Later& later = later_[term];
    LogSet available = later.created;
    for (Server server = 0; server < goals_.size(); ++server) {
      available = available | tree_.all_prefixes(sets[server]);
    }
    if (!(later.delivered - available).empty()) return false;
    const bool any_log_may_lead = hidden > 0 && (later.hidden_terms > 1 || !last_leader_is_known_);
    const LogSet delivered = hidden > 0 ? later.delivered | last_leader_delivers_ : later.delivered;
    for (Server server = 0; server < goals_.size(); ++server) {
      const LogId goal = goals_[server];
      if (goal != no_log && !available.contains(goal)) return false;
      if (any_log_may_lead) continue;
      LogSet& set = sets[server];
      const LogSet wanted = goal == no_log ? LogSet() : LogSet::of(goal);
      if (goal != no_log && !delivered.contains(goal)) {
        set = set & wanted;
      } else if (set.contains(0)) {  // the empty log can vote for anyone, and receive anything
        set = set & (LogSet::of(0) | wanted | later.elected_with);
      }
      if (set.empty()) return false;
    }
    return true;
  }

 private:
  // What is known about a term and all terms after it.
  struct Later {
    LogSet delivered;     // the logs that their drawn leaders can give a follower
    LogSet elected_with;  // those leaders' logs at their elections
    LogSet created;       // the logs that end in their entries
    std::size_t hidden_terms = 0;
  };

  const LogTree& tree_;
  std::vector<LogId> goals_;
  std::vector<Later> later_;  // by term
  bool last_leader_is_known_;
  LogSet last_leader_delivers_;
};

}  // namespace raft::log_analysis
