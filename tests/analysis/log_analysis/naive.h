#pragma once
// Raft's rules for logs, applied with no shortcut, and the comparison of the analysis with them.

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <vector>

#include "analysis/log_analysis/analysis.h"
#include "analysis/log_analysis/parser.h"
#include "analysis/log_analysis/replay.h"

namespace raft::log_analysis::naive {

using State = std::vector<Log>;  // sorted, because the servers are interchangeable

inline State sorted(State state) {
  std::ranges::sort(state);
  return state;
}

inline bool grants(const Log& voter, const Log& candidate) {
  const Term mine = voter.empty() ? 0 : voter.back();
  const Term theirs = candidate.empty() ? 0 : candidate.back();
  return theirs != mine ? theirs > mine : candidate.size() >= voter.size();
}

inline bool wins(const State& state, const Log& candidate) {
  const auto votes =
      std::ranges::count_if(state, [&](auto& log) { return grants(log, candidate); });
  return 2 * votes > std::ssize(state);
}

// The follower's log after it has accepted the leader's first entries, for each number of them.
inline std::set<Log> after_accepting(Log log, const Log& leader) {
  std::set<Log> results = {log};
  for (std::size_t i = 0; i < leader.size(); ++i) {
    if (i < log.size() && log[i] != leader[i]) log.resize(i);
    if (i == log.size()) log.push_back(leader[i]);
    results.insert(log);
  }
  return results;
}

inline void add_deliveries(State& state, std::size_t next, const Log& leader,
                           std::set<State>& all) {
  if (next == state.size()) {
    all.insert(sorted(state));
    return;
  }
  const Log original = state[next];
  for (const Log& log : after_accepting(original, leader)) {
    state[next] = log;
    add_deliveries(state, next + 1, leader, all);
  }
  state[next] = original;
}

// Every state after one more term.
inline std::set<State> after_term(const std::set<State>& states, Term term, std::size_t max_length,
                                  std::size_t max_appended) {
  std::set<State> all = states;
  for (const State& before : states) {
    for (std::size_t leader = 0; leader < before.size(); ++leader) {
      if (!wins(before, before[leader])) continue;
      if (leader > 0 && before[leader] == before[leader - 1]) continue;
      State state = before;
      Log& log = state[leader];
      for (std::size_t appended = 0; appended <= max_appended; ++appended) {
        if (appended > 0) log.push_back(term);
        if (log.size() <= max_length) add_deliveries(state, 0, Log(log), all);
      }
    }
  }
  return all;
}

// The reachable states, by last term.
inline std::vector<std::set<State>> reachable(std::size_t servers, Term terms,
                                              std::size_t max_length) {
  std::vector<std::set<State>> by_term = {{State(servers)}};
  for (Term term = 1; term <= terms; ++term) {
    by_term.push_back(after_term(by_term.back(), term, max_length, max_length));
  }
  return by_term;
}

// The number of entries that all leaders share, from now until after `terms` more terms.
inline std::size_t safe_entries(const State& now, Term next_term, std::size_t terms) {
  std::set<State> states = {sorted(now)};
  for (std::size_t i = 0; i < terms; ++i) states = after_term(states, next_term + i, 99, 1);
  Log shared = *std::ranges::find_if(now, [&](const Log& log) { return wins(now, log); });
  for (const State& state : states) {
    for (const Log& log : state) {
      if (wins(state, log)) shared.erase(std::ranges::mismatch(shared, log).in1, shared.end());
    }
  }
  return shared.size();
}

// The same for any number of terms. To keep that finite, each leader reaches one follower, and only
// one leader appends.
inline std::size_t safe_entries_forever(const State& now, Term new_term) {
  std::set<std::pair<State, bool>> seen;  // and whether a leader has appended
  std::vector<std::pair<State, bool>> open = {{now, false}};
  Log shared = *std::ranges::find_if(now, [&](const Log& log) { return wins(now, log); });
  while (!open.empty()) {
    const auto [state, has_appended] = open.back();
    open.pop_back();
    const auto visit = [&](Server server, const Log& log, bool appended) {
      State next = state;
      next[server] = log;
      if (seen.emplace(sorted(next), appended).second) open.emplace_back(next, appended);
    };
    for (Server leader = 0; leader < state.size(); ++leader) {
      Log log = state[leader];
      if (!wins(state, log)) continue;
      shared.erase(std::ranges::mismatch(shared, log).in1, shared.end());
      for (Server follower = 0; follower < state.size(); ++follower) {
        for (const Log& after : after_accepting(state[follower], log)) {
          visit(follower, after, has_appended);
        }
      }
      log.push_back(new_term);
      if (!has_appended) visit(leader, log, true);
    }
  }
  return shared.size();
}

// Checks each step against the rules, and returns the logs at the end.
inline State play(State logs, Term after, const Run& run) {
  for (const Leadership& step : run) {
    EXPECT_GT(step.term, after);
    after = step.term;
    EXPECT_EQ(step.before, logs);
    std::set<Server> votes(step.voters.begin(), step.voters.end());
    votes.insert(step.leader);
    EXPECT_GT(2 * votes.size(), logs.size());
    for (const Server voter : votes) EXPECT_TRUE(grants(logs[voter], logs[step.leader]));
    logs[step.leader].resize(logs[step.leader].size() + step.appended(), step.term);
    for (Server server = 0; server < logs.size(); ++server) {
      EXPECT_TRUE(after_accepting(logs[server], logs[step.leader]).contains(step.after[server]));
    }
    logs = step.after;
  }
  return logs;
}

inline Drawing drawing_of(const State& state) {
  Drawing drawing;
  for (const Log& log : state) {
    drawing.names.push_back(default_name(drawing.size()));
    drawing.logs.emplace_back(log);
  }
  return drawing;
}

// The story ends in the given logs, and the story of a loss removes the entry from every log.
inline void check_stories(const Analysis& analysis) {
  const Drawing& drawing = analysis.drawing;
  const State end = play(State(drawing.size()), 0, analysis.run);
  const Term last = analysis.run.empty() ? 0 : analysis.run.back().term;
  EXPECT_LE(last, analysis.last_term);
  for (Server server = 0; server < drawing.size(); ++server) {
    EXPECT_EQ(drawing.logs[server].value_or(end[server]), end[server]);
  }
  const auto& textbook = analysis.textbook;
  if (!textbook || starts_with(textbook->safe, textbook->on_majority)) return;
  const Log lost = first_entries(textbook->on_majority, textbook->safe.size() + 1);
  for (const Log& log : play(end, last, textbook->loss)) EXPECT_FALSE(starts_with(log, lost));
}

// Compares who can win, and what is safe with nothing in flight. The enumeration looks `terms`
// terms ahead, and check_stories() covers a loss that takes longer.
inline void check_futures(const Analysis& analysis, std::size_t terms) {
  const State state = analysis.drawing.given();
  std::vector<Server> winners;
  for (Server server = 0; server < state.size(); ++server) {
    if (wins(state, state[server])) winners.push_back(server);
  }
  EXPECT_EQ(analysis.winners, winners);
  const std::size_t safe = safe_entries(state, analysis.last_term + 1, terms);
  if (analysis.textbook->loss.size() <= terms + 1) {
    EXPECT_EQ(analysis.textbook->safe.size(), safe);
  } else {
    EXPECT_LE(analysis.textbook->safe.size(), safe);
  }
}

// Every log whose terms do not fall.
inline std::vector<Log> all_logs(Term terms, std::size_t max_length) {
  std::vector<Log> logs = {{}};
  for (std::size_t i = 0; i < logs.size(); ++i) {
    if (logs[i].size() == max_length) continue;
    for (Term term = logs[i].empty() ? 1 : logs[i].back(); term <= terms; ++term) {
      Log longer = logs[i];
      longer.push_back(term);
      logs.push_back(longer);
    }
  }
  return logs;
}

// Compares all three answers for each last term that `truth` has. Returns the last verdict.
inline bool check_state(const State& state, const std::vector<std::set<State>>& truth,
                        std::size_t future_terms) {
  const Drawing drawing = drawing_of(state);
  bool was_possible = false;
  for (Term last = drawing.highest_term(); last < truth.size(); ++last) {
    SCOPED_TRACE(one_line(drawing) + " by term " + std::to_string(last));
    const Analysis analysis = *analyze(drawing, last);
    const bool is_possible = truth[last].contains(sorted(state));
    EXPECT_EQ(analysis.verdict, is_possible ? Verdict::possible : Verdict::impossible);
    if (analysis.verdict == Verdict::possible) {
      check_stories(analysis);
      if (was_possible) continue;
      check_futures(analysis, future_terms);
      check_replay(analysis);
    } else if (analysis.nearby) {
      const bool fits = std::ranges::all_of(analysis.nearby->given(), [&](const Log& log) {
        return log.size() <= std::ranges::max(state, {}, &Log::size).size();
      });
      EXPECT_TRUE(fits && truth[last].contains(sorted(analysis.nearby->given())));
    }
    EXPECT_FALSE(analysis.is_never_possible && truth.back().contains(sorted(state)));
    was_possible = is_possible;
  }
  return was_possible;
}

// Checks every drawing of three servers. Returns how many are possible.
inline std::size_t check_three_servers(Term terms, std::size_t length, Term last_term,
                                       std::size_t future_terms) {
  const auto truth = reachable(3, last_term, length + 1);
  const std::vector<Log> logs = all_logs(terms, length);
  std::size_t possible = 0;
  for (std::size_t a = 0; a < logs.size(); ++a) {
    for (std::size_t b = a; b < logs.size(); ++b) {
      for (std::size_t c = b; c < logs.size() && !testing::Test::HasFailure(); ++c) {
        possible += check_state({logs[c], logs[a], logs[b]}, truth, future_terms) ? 1U : 0U;
      }
    }
  }
  return possible;
}

}  // namespace raft::log_analysis::naive
