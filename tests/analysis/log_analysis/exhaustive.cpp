// The long checks: against the naive enumeration, chapter 4's program and the fuzzer.

#include <iostream>
#include <map>
#include <random>

#include "analysis/log_analysis/naive.h"
#include "analysis/log_analysis/naive_delays.h"
#include "analysis/log_analysis/practice.h"
#include "analysis/log_analysis/properties.h"
#include "analysis/log_analysis/replay.h"
#include "sim/campaign/draw.h"

namespace raft::log_analysis {
namespace {

TEST(Exhaustive, EveryDrawingOfThreeServersWithFourTermsAndThreeEntries) {
  EXPECT_EQ(naive::check_three_servers(4, 3, 6, 3), 1'983U);
}

// Most random drawings break a simple property, so those are left out.
void check_sample(std::size_t servers, Term terms, std::size_t length, std::size_t future_terms) {
  const auto truth = naive::reachable(servers, terms + 1, length + 1);
  const std::vector<Log> logs = naive::all_logs(terms, length);
  std::mt19937_64 random(servers);
  std::size_t possible = 0;
  constexpr std::size_t samples = 1'000;
  for (std::size_t done = 0; done < samples && !testing::Test::HasFailure();) {
    naive::State state(servers);
    for (Log& log : state) log = logs[random() % logs.size()];
    if (find_broken_property(naive::drawing_of(state))) continue;
    possible += naive::check_state(state, truth, future_terms) ? 1U : 0U;
    ++done;
  }
  EXPECT_GT(possible, 0U);
  EXPECT_LT(possible, samples);
}

TEST(Exhaustive, ASampleOfFourServers) { check_sample(4, 4, 2, 2); }

TEST(Exhaustive, ASampleOfFiveServers) { check_sample(5, 3, 2, 1); }

TEST(Exhaustive, DelaysAmongThreeServers) { EXPECT_GT(naive::check_delays(3, 5, 3), 0U); }

TEST(Exhaustive, DelaysAmongFourServers) { EXPECT_GT(naive::check_delays(4, 4, 3), 0U); }

TEST(Exhaustive, DelaysAmongFiveServers) { EXPECT_GT(naive::check_delays(5, 3, 3), 0U); }

TEST(Exhaustive, ALogThatIsNotGivenMayBeAnyLog) {
  const auto truth = naive::reachable(3, 5, 4);
  const std::vector<Log> logs = naive::all_logs(4, 3);
  for (Term last = 4; last <= 5; ++last) {
    std::set<naive::State> pairs;
    for (const naive::State& state : truth[last]) {
      pairs.insert({{state[0], state[1]}, {state[0], state[2]}, {state[1], state[2]}});
    }
    for (const Log& a : logs) {
      for (const Log& b : logs) {
        const Analysis analysis = *analyze({{"S1", "S2", "S3"}, {a, std::nullopt, b}}, last);
        const bool is_possible = pairs.contains(naive::sorted({a, b}));
        ASSERT_EQ(analysis.verdict, is_possible ? Verdict::possible : Verdict::impossible)
            << one_line(analysis.drawing);
        if (is_possible) naive::check_stories(analysis);
      }
    }
  }
}

// Few drawings need the argument about later terms, so this picks them: those in which a server
// that lacks a safe entry is ahead of it, and those in which a loss takes several terms.
TEST(Exhaustive, WithNothingInFlightAnEntryIsSafeExactlyIfNoFutureLosesIt) {
  std::mt19937_64 random(1);
  std::map<std::size_t, int> wanted = {{0, 60}, {2, 10}, {3, 5}};  // by the terms of the loss
  while (!wanted.empty() && !HasFailure()) {
    const Drawing drawing = random_drawing(random, 4 + random() % 2, 7);
    const std::vector<Log> logs = drawing.given();
    if (std::ranges::max(logs, {}, &Log::size).size() > 6) continue;
    const Safety safety = find_safe_entries(logs, 9);
    const bool has_rival = std::ranges::any_of(logs, [&](const Log& log) {
      return !starts_with(log, safety.safe) && is_ahead(log, safety.safe);
    });
    const std::size_t terms = std::min<std::size_t>(safety.loss.size(), 3);
    if (!wanted.contains(terms) || (terms == 0 && !has_rival)) continue;
    const Analysis analysis = *analyze(drawing);
    if (analysis.verdict != Verdict::possible) continue;
    if (--wanted[terms] == 0) wanted.erase(terms);
    SCOPED_TRACE(one_line(drawing));
    naive::check_stories(analysis);
    check_losses(analysis);
    EXPECT_EQ(analysis.textbook->safe.size(), naive::safe_entries_forever(logs, 9));
  }
}

TEST(Exhaustive, LargeRandomDrawingsHaveLegalStoriesAndReplay) {
  std::mt19937_64 random(2);
  for (std::size_t i = 0; i < 1'000 && !HasFailure(); ++i) {
    const Analysis analysis = *analyze(random_drawing(random, 2 + i % 6, 3 + i % 7));
    if (analysis.verdict != Verdict::possible) continue;
    SCOPED_TRACE(one_line(analysis.drawing));
    naive::check_stories(analysis);
    check_replay(analysis);
  }
}

// Real logs are too long to draw. This keeps only the entries at which a log ends or its term
// changes, which preserves how the logs branch and which is more up-to-date.
std::vector<Log> shortened(const std::vector<Log>& logs) {
  std::set<std::pair<Term, std::size_t>> kept;
  for (const Log& log : logs) {
    for (std::size_t i = 0; i < log.size(); ++i) {
      if (i + 1 == log.size() || log[i + 1] != log[i]) kept.emplace(log[i], i);
    }
  }
  std::vector<Log> result;
  for (const Log& log : logs) {
    result.emplace_back();
    for (std::size_t i = 0; i < log.size(); ++i) {
      if (kept.contains({log[i], i})) result.back().push_back(log[i]);
    }
  }
  return result;
}

struct FuzzerState {
  std::vector<Log> logs;
  Log committed;
  Term last_term = 0;

  auto operator<=>(const FuzzerState&) const = default;
};

// The logs on the disks, since a crash loses the rest.
FuzzerState state_of(const Stage& stage) {
  FuzzerState state;
  for (const ServerId id : stage.servers()) {
    const auto saved = stage.disk(id);
    Log& log = state.logs.emplace_back();
    for (const Entry& entry : saved.log.entries()) log.push_back(entry.term.value);
    state.last_term = std::max<Term>(state.last_term, saved.term_and_vote.current_term.value);
    if (!stage.running(id)) continue;
    const View view = stage.view(id);
    for (std::size_t i = state.committed.size(); i < view.commit_index.value; ++i) {
      state.committed.push_back(view.log->entries()[i].term.value);
    }
  }
  state.logs.push_back(state.committed);
  state.logs = shortened(state.logs);
  state.committed = state.logs.back();
  state.logs.pop_back();
  return state;
}

TEST(Exhaustive, TheFuzzersStatesArePossibleAndTheirCommittedEntriesAreSafeInATextbook) {
  std::set<FuzzerState> states;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    std::string text;
    for (const auto& line : draw_run(**find_node_type("plain-safety"), seed).lines) {
      text += line + "\n";
    }
    ScenarioRun run(parse_scenario(text, "fuzzer").value(), {.record = false});
    while (run.next()) states.insert(state_of(run.stage()));
  }
  std::size_t checked = 0;
  std::size_t diverged = 0;
  for (const auto& [logs, committed, last_term] : states) {
    const auto is_long = [](const Log& log) { return log.size() > max_entries; };
    if (logs.size() < 2 || last_term > max_term || std::ranges::any_of(logs, is_long)) continue;
    const Analysis analysis = *analyze(naive::drawing_of(logs), last_term);
    ASSERT_EQ(analysis.verdict, Verdict::possible) << one_line(analysis.drawing);
    // Another run may reach the same logs without the commit, and with a request in flight.
    ASSERT_TRUE(starts_with(analysis.textbook->safe, committed)) << one_line(analysis.drawing);
    check_losses(analysis);
    const Log longest = std::ranges::max(logs, {}, &Log::size);
    const auto is_prefix = [&](const Log& log) { return starts_with(longest, log); };
    diverged += std::ranges::all_of(logs, is_prefix) ? 0U : 1U;
    ++checked;
  }
  std::cout << checked << " states, of which " << diverged << " have diverging logs\n";
  EXPECT_GT(diverged, 100U);
}

}  // namespace
}  // namespace raft::log_analysis
