// The search goes term by term, and keeps for each server the set of logs that it may have by now.
// What one follower receives does not limit what another does, so only the leader, its log and its
// voters have to be chosen.
//
// A term without a drawn entry may have had a *hidden leader*. That one can matter: it can deliver
// old entries late, or overwrite a log and so make it less up-to-date.

#include "analysis/log_analysis/search.h"

#include <bit>
#include <unordered_set>

#include "analysis/log_analysis/goals.h"

namespace raft::log_analysis {
namespace {

class Search {
 public:
  Search(const Drawing& drawing, const SearchOptions& options)
      : options_(options),
        servers_(drawing.size()),
        highest_term_(drawing.highest_term()),
        tree_(drawing, options.last_term),
        goals_(drawing, tree_, options.last_term) {}

  SearchResult result() {
    // Lost entries multiply the choices and are seldom needed, so the first half of the budget
    // goes to runs without them.
    if (!options_.no_ops && deepen(options_.max_steps / 2)) {
      return {Verdict::possible, concrete_run()};
    }
    has_lost_entries_ = true;
    if (deepen(options_.max_steps)) return {Verdict::possible, concrete_run()};
    return {steps_ > max_steps_ ? Verdict::undecided : Verdict::impossible, {}};
  }

 private:
  struct Choice {
    Term term = 0;
    Server leader = 0;
    LogId elected_with = 0;
    LogId ends_with = 0;
    LogSets at_election = {};
  };

  // Allows more and more hidden leaders, so that a simple run is found first.
  bool deepen(std::uint64_t max_steps) {
    max_steps_ = max_steps;
    failed_.clear();
    LogSets empty_logs;
    empty_logs.fill(LogSet::of(0));
    const std::size_t hidden_terms = goals_.hidden_terms(1);
    for (std::size_t hidden = 0; hidden < std::min<std::size_t>(hidden_terms, 4); ++hidden) {
      if (from_term(1, empty_logs, hidden)) return true;
    }
    return from_term(1, empty_logs, hidden_terms);
  }

  // `hidden` is the number of hidden leaders that the rest of the run may have.
  bool from_term(Term term, LogSets sets, std::size_t hidden) {
    if (++steps_ > max_steps_) return false;
    if (term > highest_term_ && has_goals(sets)) {
      final_sets_ = sets;
      return true;
    }
    if (term > options_.last_term) return false;
    hidden = std::min(hidden, goals_.hidden_terms(term));
    if (!goals_.prune(term, sets, hidden)) return false;
    if (!failed_.insert(fingerprint(term, sets, hidden)).second) return false;
    if (tree_.leader(term).is_drawn) return with_drawn_leader(term, sets, hidden);
    return from_term(term + 1, sets, hidden) ||
           (hidden > 0 && with_hidden_leader(term, sets, hidden - 1));
  }

  bool has_goals(const LogSets& sets) const {
    for (Server server = 0; server < servers_; ++server) {
      if (goals_[server] != no_log && !sets[server].contains(goals_[server])) return false;
    }
    return true;
  }

  // Servers with equal goals are interchangeable, so their hashes are added.
  std::uint64_t fingerprint(Term term, const LogSets& sets, std::size_t hidden) const {
    std::uint64_t hash = mix(mix(1, term), hidden);
    LogSet all;
    for (Server server = 0; server < servers_; ++server) {
      hash += mix(mix(2, goals_[server]), sets[server]);
      all = all | sets[server];
    }
    return tree_.mix_lost_entries(hash, all);
  }

  bool with_drawn_leader(Term term, const LogSets& sets, std::size_t hidden) {
    const LogTree::Leader& drawn = tree_.leader(term);
    // A server that still has the term's entries makes the simplest story.
    for (const bool keeps_entries : {true, false}) {
      for (Server leader = 0; leader < servers_; ++leader) {
        if (!sets[leader].contains(drawn.elected_with)) continue;
        const LogId goal = goals_[leader];
        if (keeps_entries != (goal != no_log && tree_.prefixes(goal).contains(drawn.ends_with))) {
          continue;
        }
        if (elect({term, leader, drawn.elected_with, drawn.ends_with}, sets, hidden)) return true;
        if (has_lost_entries_ && hidden > 0 && goals_.hidden_terms(term) > 1 &&
            elect({term, leader, drawn.elected_with, drawn.with_lost_entry}, sets, hidden)) {
          return true;
        }
      }
    }
    return false;
  }

  bool with_hidden_leader(Term term, const LogSets& sets, std::size_t hidden) {
    const bool keeps_log = term == options_.last_term && goals_.last_leader_is_known();
    for (const bool appends : {false, true}) {
      if (appends ? keeps_log || !has_lost_entries_ : options_.no_ops) continue;
      for (Server leader = 0; leader < servers_; ++leader) {
        const LogSet logs = keeps_log ? sets[leader] & LogSet::of(goals_[leader]) : sets[leader];
        for (LogId log = logs.next(0); log != no_log; log = logs.next(log + 1)) {
          const LogId after = appends ? tree_.append_lost_entry(term, log) : log;
          if (elect({term, leader, log, after}, sets, hidden)) return true;
        }
      }
    }
    return false;
  }

  // Tries each smallest set of voters. A voter must give up its logs that are ahead of the
  // leader's.
  bool elect(Choice choice, const LogSets& sets, std::size_t hidden) {
    if (++steps_ > max_steps_) return false;
    LogSets if_not_voter;
    LogSets if_voter;
    const LogSet& allowed = tree_.not_ahead_of(choice.elected_with);
    int missing = static_cast<int>(servers_ / 2);
    unsigned free_voters = 0;
    unsigned other_voters = 0;
    bool is_useful = tree_.leader(choice.term).is_drawn || choice.ends_with != choice.elected_with;
    for (Server server = 0; server < servers_; ++server) {
      if (server == choice.leader) continue;
      if_not_voter[server] = tree_.after_replication(sets[server], choice.ends_with);
      is_useful = is_useful || if_not_voter[server] != sets[server];
      if ((sets[server] & allowed).empty()) continue;
      if_voter[server] = tree_.after_replication(sets[server] & allowed, choice.ends_with);
      const bool is_free = if_voter[server] == if_not_voter[server];
      (is_free ? free_voters : other_voters) |= 1U << server;
    }
    if (!is_useful) return false;
    missing = std::max(0, missing - std::popcount(free_voters));

    for (unsigned voters = 0; voters <= other_voters; ++voters) {
      if ((voters & ~other_voters) != 0 || std::popcount(voters) != missing) continue;
      LogSets next;
      for (Server server = 0; server < servers_; ++server) {
        const bool votes = ((voters | free_voters) >> server & 1) != 0;
        choice.at_election[server] = votes ? sets[server] & allowed : sets[server];
        next[server] = votes ? if_voter[server] : if_not_voter[server];
      }
      choice.at_election[choice.leader] = LogSet::of(choice.elected_with);
      next[choice.leader] = LogSet::of(choice.ends_with);
      if (from_term(choice.term + 1, next, hidden)) {
        choices_.push_back(choice);
        return true;
      }
    }
    return false;
  }

  // Picks one log from each set, from the last term back to the first.
  Run concrete_run() const {
    std::vector<LogId> ids = goals_.all();
    for (Server server = 0; server < servers_; ++server) {
      if (ids[server] == no_log) ids[server] = final_sets_[server].next(0);
    }
    Run run;
    for (const Choice& choice : choices_) {
      Leadership step;
      step.term = choice.term;
      step.leader = choice.leader;
      for (Server server = 0; server < servers_; ++server) {
        step.after.push_back(tree_.log_of(ids[server]));
        ids[server] = server == choice.leader
                          ? choice.elected_with
                          : tree_.previous_log(ids[server], choice.at_election[server]);
        step.before.push_back(tree_.log_of(ids[server]));
      }
      step.voters = choose_voters(step.before, step.after, step.leader);
      run.insert(run.begin(), std::move(step));
    }
    return run;
  }

  SearchOptions options_;
  std::size_t servers_;
  Term highest_term_;
  LogTree tree_;
  Goals goals_;

  std::uint64_t steps_ = 0;
  std::uint64_t max_steps_ = 0;
  bool has_lost_entries_ = false;
  std::unordered_set<std::uint64_t> failed_;
  std::vector<Choice> choices_;  // of the run that was found, last term first
  LogSets final_sets_;
};

}  // namespace

SearchResult find_run(const Drawing& drawing, const SearchOptions& options) {
  return Search(drawing, options).result();
}

}  // namespace raft::log_analysis
