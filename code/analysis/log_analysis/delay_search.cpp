// A whole run, past and future, can be reordered term by term. The drawing then shows each server
// at a different point. A majority is in the term of the latest leader, but the others may *lag*
// in earlier terms, whose leaders can still change their logs.
//
// So this is search.cpp's search, with a second set of logs for each lagging server: those that it
// may have after the drawing. Once the latest leader is elected, everything else is a future with
// nothing in flight, which future.cpp decides.

#include "analysis/log_analysis/delay_search.h"

#include <array>
#include <bit>
#include <ranges>
#include <unordered_map>
#include <unordered_set>

#include "analysis/log_analysis/future.h"
#include "analysis/log_analysis/goals.h"
#include "analysis/log_analysis/search.h"

namespace raft::log_analysis {
namespace {

// The work outside this search, in its steps.
constexpr std::uint64_t steps_for_future = 20;
constexpr std::uint64_t steps_for_early_terms = 500;

class DelaySearch {
 public:
  enum class Delays {
    any,
    simple,  // no late elections, and one change for each server, from a checked term
  };

  DelaySearch(const DelayQuestion& question, Delays delays, std::uint64_t& steps_left)
      : question_(question),
        servers_(question.drawing.size()),
        highest_term_(question.drawing.highest_term()),
        delays_(delays),
        steps_left_(steps_left),
        tree_(question.drawing, question.last_term),
        goals_(question.drawing, tree_, question.last_term),
        entries_(tree_.id_of(question.entries)) {
    for (Term term = question.first_rival_term; term < question.last_term; ++term) {
      const LogTree::Leader& leader = tree_.leader(term);
      if (!leader.is_drawn || lacks_entries(leader.ends_with)) last_rival_term_ = term;
    }
  }

  // Whether it found a loss or gave up.
  bool run() {
    State empty_logs;
    empty_logs.fill({LogSet::of(0), {}});
    return from_unchecked_term(1, empty_logs);
  }

  // For simple delays.
  const std::optional<DelayedLoss>& loss() const { return loss_; }

 private:
  // The logs that one server may have by now.
  struct Logs {
    LogSet before;  // if the drawing shows it at this point or later
    LogSet after;   // if the drawing shows it at this point or earlier; only if it lags

    bool empty() const { return before.empty() && after.empty(); }
    bool operator==(const Logs&) const = default;
  };
  using State = std::array<Logs, max_servers>;

  struct Election {
    Term term = 0;
    Server leader = 0;
    LogId elected_with = 0;
    LogId before_drawing = 0;  // the leader's longest log before the drawing
    LogId ends_with = 0;
    bool is_late = false;  // the votes arrive after the drawing
    ServerSet voters = 0;
    State state = {};  // at the election
  };

  bool lags(Server server) const { return has_server(question_.lagging, server); }
  bool lacks_entries(LogId log) const { return !tree_.prefixes(log).contains(entries_); }
  LogSet drawn(Server server) const { return LogSet::of(goals_[server]); }

  // False if the steps are used up.
  bool spend(std::uint64_t steps) {
    steps_left_ -= std::min(steps, steps_left_);
    return steps_left_ > 0;
  }

  // ---- The terms. Each function returns true to end the search.

  // Such a term needs no votes, and its leader can reach every server.
  bool from_unchecked_term(Term term, const State& state) {
    if (!spend(1)) return true;
    if (term == question_.first_checked_term) {
      const bool may_be_over = term > highest_term_ && delays_ == Delays::any;
      return (may_be_over && try_futures(state)) || from_term(term, state);
    }
    const LogTree::Leader& leader = tree_.leader(term);
    const LogSet logs = leader.is_drawn ? LogSet::of(leader.ends_with) : state[0].before;
    for (LogId log = logs.next(0); log != no_log; log = logs.next(log + 1)) {
      const LogId longer = tree_.append_lost_entry(term, log);
      State next = state;
      for (Server server = 0; server < servers_; ++server) {
        auto& [before, after] = next[server];
        before = before | tree_.prefixes(longer);
        if (!lags(server) || delays_ == Delays::simple) continue;
        after = tree_.after_replication(after | (before & drawn(server)), longer);
      }
      if (from_unchecked_term(term + 1, next)) return true;
      // What precedes an early lost entry matters only to a hidden leader that wins with it.
      const Term hidden_from = std::min(question_.first_checked_term, question_.first_rival_term);
      const bool is_last_hidden = !tree_.leader(question_.last_term).is_drawn;
      if (goals_.hidden_terms(hidden_from) == (is_last_hidden ? 1 : 0)) break;
    }
    return false;
  }

  bool from_term(Term term, State state) {
    if (term > question_.last_term) return false;
    if (!spend(1)) return true;
    if (term > last_rival_term_ && !has_trace_of_rival(state)) return false;
    if (!prune(term, state)) return false;
    if (!visited_.insert(fingerprint(mix(1, term), state)).second) return false;
    if (!tree_.leader(term).is_drawn && from_term(term + 1, state)) return true;
    for (Server leader = 0; leader < servers_; ++leader) {
      const LogSet logs = electable_logs(term, leader, state[leader].before);
      for (LogId log = logs.next(0); log != no_log; log = logs.next(log + 1)) {
        if (with_leader(term, leader, log, state)) return true;
      }
    }
    return false;
  }

  // Whether some server may end up with a rival's entry, or without the entries that it had.
  bool has_trace_of_rival(const State& state) const {
    for (Server server = 0; server < servers_; ++server) {
      const LogSet logs = state[server].after | drawn(server);
      const LogId lowest = lacks_entries(goals_[server]) ? entries_ : 0;
      for (LogId log = logs.next(lowest); log != no_log; log = logs.next(log + 1)) {
        if (lacks_entries(log)) return true;
      }
    }
    return false;
  }

  bool prune(Term term, State& state) const {
    LogSets sets;
    for (Server server = 0; server < servers_; ++server) {
      sets[server] = state[server].before;
      if (!state[server].after.empty()) sets[server] = sets[server] | drawn(server);
    }
    if (!goals_.prune(term, sets, goals_.hidden_terms(term))) return false;
    for (Server server = 0; server < servers_; ++server) {
      state[server].before = state[server].before & sets[server];
    }
    return true;
  }

  std::uint64_t fingerprint(std::uint64_t hash, const State& state) const {
    LogSet all;
    for (Server server = 0; server < servers_; ++server) {
      const auto& [before, after] = state[server];
      const std::uint64_t role = mix(lags(server) ? 2 : 3, goals_[server]);
      hash += mix(mix(role, before), after);
      all = all | before | after;
    }
    return tree_.mix_lost_entries(hash, all);
  }

  // A leader of the last term is the latest, so neither it nor its voters lag.
  LogSet electable_logs(Term term, Server leader, const LogSet& logs) const {
    if (tree_.leader(term).is_drawn) return logs & LogSet::of(tree_.leader(term).elected_with);
    if (term < question_.last_term) return logs;
    return lags(leader) ? LogSet() : logs & drawn(leader);
  }

  // A leader may append a lost entry before the drawing, or after it if the leader lags.
  bool with_leader(Term term, Server leader, LogId log, const State& state) {
    const bool is_drawn = tree_.leader(term).is_drawn;
    const LogId shorter = is_drawn ? tree_.leader(term).ends_with : log;
    if (elect({term, leader, log, shorter, shorter}, state)) return true;
    if (term == question_.last_term) return false;
    const LogId longer = tree_.append_lost_entry(term, shorter);
    if (elect({term, leader, log, longer, longer}, state)) return true;
    if (!lags(leader) || shorter != goals_[leader]) return false;
    if (elect({term, leader, log, shorter, longer}, state)) return true;
    if (is_drawn || delays_ == Delays::simple) return false;
    return elect({term, leader, log, shorter, shorter, /*is_late=*/true}, state) ||
           elect({term, leader, log, shorter, longer, /*is_late=*/true}, state);
  }

  // Only a late election can have a vote that was granted after the drawing.
  Logs as_voter(const Logs& logs, const Election& election) const {
    const LogSet& allowed = tree_.not_ahead_of(election.elected_with);
    return {logs.before & allowed, election.is_late ? logs.after & allowed : LogSet()};
  }

  // Adds what the leader does before the drawing.
  Logs until_drawing(Server server, Logs logs, const Election& election) const {
    if (server == election.leader) {
      const LogSet end = LogSet::of(election.ends_with);
      const bool ends_later = election.is_late || election.ends_with != election.before_drawing;
      logs = ends_later ? Logs{{}, end} : Logs{end, {}};
    } else if (!election.is_late) {
      logs.before = tree_.after_replication(logs.before, election.before_drawing);
    }
    if (lags(server)) logs.after = logs.after | (logs.before & drawn(server));
    return logs;
  }

  // Tries each smallest set of voters.
  bool elect(Election election, const State& state) {
    if (!spend(1)) return true;
    State if_not_voter;
    State if_voter;
    ServerSet free_voters = 0;
    ServerSet other_voters = 0;
    for (Server server = 0; server < servers_; ++server) {
      if_not_voter[server] = until_drawing(server, state[server], election);
      const Logs voter = as_voter(state[server], election);
      if (server == election.leader || voter.empty()) continue;
      if (lags(server) && election.term == question_.last_term) continue;
      if_voter[server] = until_drawing(server, voter, election);
      (if_voter[server] == if_not_voter[server] ? free_voters : other_voters) |= 1U << server;
    }
    const int missing = std::max(0, static_cast<int>(servers_ / 2) - std::popcount(free_voters));
    for (ServerSet voters = 0; voters <= other_voters; ++voters) {
      if ((voters & ~other_voters) != 0 || std::popcount(voters) != missing) continue;
      election.voters = voters | free_voters;
      State next;
      for (Server server = 0; server < servers_; ++server) {
        const bool votes = has_server(election.voters, server);
        election.state[server] = votes ? as_voter(state[server], election) : state[server];
        next[server] = votes ? if_voter[server] : if_not_voter[server];
      }
      elections_.push_back(election);
      if (finish_term(election, next)) return true;
      elections_.pop_back();
    }
    return false;
  }

  // This leader is either the latest, or one whose requests may arrive after the drawing.
  bool finish_term(const Election& election, State state) {
    if (election.term >= highest_term_ && try_futures(state)) return true;
    for (Server server = 0; server < servers_; ++server) {
      if (!lags(server)) continue;
      auto& [before, after] = state[server];
      const LogSet receivers = delays_ == Delays::any ? after : before & drawn(server);
      after = after | tree_.after_replication(receivers, election.ends_with);
    }
    return from_term(election.term + 1, state);
  }

  // ---- The futures

  bool try_futures(State state) {
    // Among the logs from before any rival, the least up-to-date one does the most harm.
    const LogSet& early =
        tree_.not_ahead_of(tree_.leader(question_.first_rival_term - 1).with_lost_entry);
    for (Server server = 0; server < servers_; ++server) {
      auto& [before, after] = state[server];
      if (!lags(server)) after = before & drawn(server);
      if (after.empty()) return false;
      after = (after - early) | (after & drawn(server)) | LogSet::of(after.next(0));
      before = {};
    }
    const std::uint64_t hash = fingerprint(0, state);
    if (visited_.contains(hash)) return false;
    std::vector<LogId> ids(servers_);
    if (!choose_logs(state, 0, ids)) {
      visited_.insert(hash);
      return false;
    }
    return delays_ == Delays::any || steps_left_ == 0 || tell_story(ids);
  }

  // Looks for logs that lose the entries. A drawn log comes first, so that few of them change.
  bool choose_logs(const State& state, Server server, std::vector<LogId>& ids) {
    if (server == servers_) return !spend(1) || loses_entries(ids);
    const LogSet& all = state[server].after;
    for (const LogSet& logs : {all & drawn(server), all - drawn(server)}) {
      for (LogId id = logs.next(0); id != no_log; id = logs.next(id + 1)) {
        ids[server] = id;
        if (choose_logs(state, server + 1, ids)) return true;
      }
    }
    return false;
  }

  bool loses_entries(const std::vector<LogId>& ids) {
    std::size_t lacking = 0;
    LogId rival = 0;
    for (const LogId id : ids) {
      if (!lacks_entries(id)) continue;
      ++lacking;
      rival = std::max(rival, id);
    }
    const auto votes = std::ranges::count_if(ids, [&](LogId id) { return id <= rival; });
    if (lacking > 0 && votes > std::ssize(ids) / 2) return true;
    if (rival < entries_) return false;

    // The rival cannot win yet, but it may once its opponents have overwritten each other.
    std::uint64_t hash = 0;
    for (const LogId id : ids) {
      if (id >= rival) hash += tree_.mix_lost_entries(mix(1, id), LogSet::of(id));
    }
    const auto [known, is_new] = futures_.try_emplace(hash);
    if (is_new) {
      spend(steps_for_future);
      const Log safe = find_safe_entries(logs_of(ids), question_.last_term + 1).safe;
      known->second = !starts_with(safe, question_.entries);
    }
    return known->second;
  }

  std::vector<Log> logs_of(const std::vector<LogId>& ids) const {
    std::vector<Log> logs;
    for (const LogId id : ids) logs.push_back(tree_.log_of(id));
    return logs;
  }

  // ---- The story

  // Fails if no real run gets through the unchecked terms.
  bool tell_story(const std::vector<LogId>& ids) {
    const Run checked = checked_terms();
    const std::vector<Log>& logs = checked.front().before;
    if (std::ranges::max(logs, {}, &Log::size).size() > max_entries) return false;
    const Drawing start{question_.drawing.names, {logs.begin(), logs.end()}};
    auto [verdict, past] =
        find_run(start, {question_.first_checked_term - 1, steps_for_early_terms});
    if (verdict != Verdict::possible) return !spend(steps_for_early_terms);
    past.insert(past.end(), checked.begin(), checked.end());
    Run future = find_loss(logs_of(ids), past.back().term + 1, question_.entries);
    loss_ = {question_.entries, std::move(past), changes_to(ids), std::move(future)};
    return true;
  }

  // Picks one log from each set, from the last term back to the first.
  Run checked_terms() const {
    std::vector<LogId> ids = goals_.all();
    Run run;
    for (const Election& election : std::views::reverse(elections_)) {
      Leadership step{election.term, election.leader, {}, {}, logs_of(ids)};
      for (Server server = 0; server < servers_; ++server) {
        const LogSet& candidates = election.state[server].before;
        LogId& id = ids[server];
        if (server == step.leader) {
          id = election.elected_with;
        } else if (!candidates.empty()) {
          id = tree_.previous_log(id, candidates);
        }
        if (has_server(election.voters, server)) step.voters.push_back(server);
      }
      step.before = logs_of(ids);
      step.voters = just_enough_voters(step.before, step.after, step.voters);
      run.insert(run.begin(), std::move(step));
    }
    return run;
  }

  // The earliest is first, and a leader appends before it sends.
  std::vector<DelayedChange> changes_to(const std::vector<LogId>& ids) const {
    std::vector<DelayedChange> changes;
    for (Server server = 0; server < servers_; ++server) {
      if (ids[server] == goals_[server]) continue;
      auto source = elections_.rbegin();
      while (source->leader != server && source->state[server].after.contains(ids[server])) {
        ++source;
      }
      changes.push_back({source->term, source->leader, server, tree_.log_of(ids[server])});
    }
    std::ranges::stable_sort(changes, {}, [](const DelayedChange& change) {
      return std::pair(change.term, change.server != change.leader);
    });
    return changes;
  }

  const DelayQuestion& question_;
  std::size_t servers_;
  Term highest_term_;
  Delays delays_;
  std::uint64_t& steps_left_;
  LogTree tree_;
  Goals goals_;
  LogId entries_;
  Term last_rival_term_ = 0;

  std::vector<Election> elections_;  // of the run so far
  std::unordered_set<std::uint64_t> visited_;
  std::unordered_map<std::uint64_t, bool> futures_;  // whether they lose the entries
  std::optional<DelayedLoss> loss_;
};

}  // namespace

bool rules_out_loss(const DelayQuestion& question, std::uint64_t& steps_left) {
  return !DelaySearch(question, DelaySearch::Delays::any, steps_left).run();
}

std::optional<DelayedLoss> find_delayed_loss(const DelayQuestion& question,
                                             std::uint64_t& steps_left) {
  DelaySearch search(question, DelaySearch::Delays::simple, steps_left);
  search.run();
  return search.loss();
}

}  // namespace raft::log_analysis
