// A scenario that the grader saves fails on the Raft with the bug, and passes on correct ones.

#include <gmock/gmock.h>

#include <algorithm>

#include "analysis/text/lines.h"
#include "battery.h"
#include "checked_run.h"
#include "fuzzer_failure.h"
#include "own_host.h"
#include "portable_scenario.h"
#include "raft/core/random.h"
#include "switchable_raft.h"

namespace raft::saved_scenario_test {

using Demand = PortableScenario::Demand;
using Lines = std::vector<std::string>;
using testing::Contains;
using testing::HasSubstr;

const std::vector<Level>& levels() {
  static const auto all =
      read_levels(RAFT_SOURCE_DIR "/exercises/own-raft/levels", RAFT_SOURCE_DIR).value();
  return all;
}

const NodeType& node_with(const RaftSwitches& switches) {
  set_raft_switches(switches);
  static const NodeType node = own_node_type(make_own_host<switchable_raft>);
  return node;
}

Scenario parsed(const Lines& lines) { return parse_scenario(text_of(lines), "saved.raft").value(); }

// As `own-raft FILE` does. Returns the report, which is empty for a pass.
std::string replay(const Lines& lines, const NodeType& node) {
  const std::string text = text_of(lines);
  const CheckedRun run(parsed(lines), {.node = &node, .record = false, .go_on = true},
                       level_in(text));
  return run.failed() ? run.report() : failure_of_named_seed(text, node).value_or("");
}

// As `raft run FILE` does, for which a statement that cannot be performed is a failure too.
std::string raft_run(const Lines& lines, const NodeType* node = nullptr) {
  const ScenarioRun run = run_scenario(parsed(lines), {.node = node, .record = false});
  return run.passed() ? "" : run.failures().front().text();
}

void expect_passes_on_correct_rafts(const Lines& lines) {
  SCOPED_TRACE(text_of(lines));
  EXPECT_EQ(raft_run(lines), "");
  EXPECT_EQ(raft_run(lines, find_node_type("plain-membership").value()), "");
  const RaftSwitches styles[] = {
      {},
      {.hint = ConflictHint::index_without_term, .pipelines = false, .stream = 1},
      {.stream = 2, .pre_vote = PreVote::next_term, .check_quorum = CheckQuorum::earliest},
      {.stream = 3, .flow = FlowControl::one_request, .changes = ChangeStyle::always_joint}};
  for (const RaftSwitches& style : styles) EXPECT_EQ(replay(lines, node_with(style)), "");
}

LevelFailure failure_in(const Level& level, const NodeType& node) {
  return judge_level(level, node, [](const BatteryRun&) {}).failure.value();
}

// ---- level 16

class AFuzzerFailure : public testing::TestWithParam<Mistake> {};

TEST_P(AFuzzerFailure, is_saved_as_a_short_scenario_that_only_the_bug_fails) {
  const NodeType& node = node_with({.mistake = GetParam()});
  const Lines saved = failure_in(levels().at(15), node).lines;
  EXPECT_LE(saved.size(), 30u) << text_of(saved);
  EXPECT_NE(replay(saved, node), "");
  expect_passes_on_correct_rafts(saved);
}

// The first three break a rule, the next two stop all progress, and the last unseats leaders.
INSTANTIATE_TEST_SUITE_P(Saved, AFuzzerFailure,
                         testing::Values(Mistake::no_election_restriction,
                                         Mistake::vote_not_restored, Mistake::counts_non_voters,
                                         Mistake::needs_strictly_newer_log,
                                         Mistake::candidate_never_retries, Mistake::no_heartbeats));

TEST(ASavedScenario, names_the_fuzzer_seed_if_nothing_shorter_was_found) {
  Level level = levels().at(15);
  level.shrink_steps = 0;
  const NodeType& node = node_with({.mistake = Mistake::no_heartbeats});
  const Lines saved = failure_in(level, node).lines;
  EXPECT_THAT(replay(saved, node), HasSubstr("Fuzzer seed 1 failed"));
  expect_passes_on_correct_rafts(saved);
}

TEST(ASavedScenario, of_a_crash_in_the_fuzzer_repeats_the_run_and_expects_nothing) {
  const NodeType& node = node_with({});
  Lines saved;
  const DrawnRun run =
      draw_saved_run(node, 1, [&](const std::string& line) { saved.push_back(line); });
  const auto counts = [&](const Lines& lines) {
    return run_scenario(parsed(lines), {.node = &node, .record = false}).stage().counts();
  };
  EXPECT_EQ(counts(saved), counts(run.lines));
  expect_passes_on_correct_rafts(saved);
}

// ---- portable scenarios

TEST(APortableScenario, that_is_fair_passes_on_correct_rafts_whatever_its_faults) {
  Random random(1);
  unsigned fair = 0;
  for (const std::uint64_t seed : {2u, 3u, 10u}) {
    const auto whole = PortableScenario::from(draw_run(node_with({}), seed).lines);
    for (int i = 0; i < 12; ++i) {
      PortableScenario part = whole;
      const auto first = whole.faults.begin() +
                         static_cast<std::ptrdiff_t>(random.between(0, whole.faults.size() - 30));
      part.faults.assign(first, first + 30);
      part.demand = i % 2 == 0 ? Demand::recovery : Demand::stable_leader;
      for (int j = 0; j < 2; ++j) part.down.add({static_cast<std::uint8_t>(random.between(1, 7))});
      if (!part.is_fair()) continue;
      ++fair;
      Lines lines = part.lines();
      lines.push_back(level_comment(16));
      expect_passes_on_correct_rafts(lines);
    }
  }
  EXPECT_GE(fair, 12u);
}

TEST(APortableScenario, is_unfair_if_some_configuration_could_lack_a_majority) {
  PortableScenario scenario{.servers = 3, .demand = Demand::recovery, .down = {ServerId{3}}};
  EXPECT_TRUE(scenario.is_fair());
  scenario.faults = {"try add S4 via S1"};
  EXPECT_TRUE(scenario.is_fair());
  scenario.faults.emplace_back("try remove S2 via S1");  // {S1 S3}, if S4 was not added
  EXPECT_FALSE(scenario.is_fair());
  scenario.faults = {"try voters S1 S4 S5 via S1"};  // perhaps by way of {S1 S3}
  EXPECT_FALSE(scenario.is_fair());
  scenario.down = {};
  EXPECT_TRUE(scenario.is_fair());
  scenario.demand = Demand::stable_leader;  // the removed server may start elections
  EXPECT_FALSE(scenario.is_fair());
}

// ---- the other levels

// A level skips a statement that cannot be performed, but `raft run` does not. Such a statement
// needs `try`.
TEST(ASavedScenario, of_any_level_and_seed_passes_on_the_librarys_raft) {
  for (const Level& level : levels()) {
    for (const LevelScenario& scenario : level.scenarios) {
      for (std::uint64_t seed = 1; seed <= seeds_of(level, scenario); ++seed) {
        const std::string failure = raft_run(with_seed(scenario.text, seed));
        EXPECT_EQ(failure, "") << scenario.file << " with seed " << seed;
        if (!failure.empty()) break;
      }
    }
  }
}

TEST(ASavedScenario, is_replayed_with_the_rules_of_its_level) {
  const Level& first = levels().front();
  const Lines saved = failure_in(first, node_with({.mistake = Mistake::no_self_vote})).lines;
  EXPECT_EQ(replay(saved, node_with({.mistake = Mistake::own_vote_not_saved})), "");
  // This is what gets saved if the program crashes.
  judge_level(first, node_with({}),
              [](const BatteryRun& run) { EXPECT_THAT(run.lines, Contains(level_comment(1))); });
}

TEST(AScenario, can_lower_the_number_of_its_seeds) {
  const auto runs = [](const std::string& comment) {
    const Level level{.seeds = 5, .scenarios = {{"short.raft", "servers 1\nrun 1ms\n" + comment}}};
    return judge_level(level, node_with({}), [](const BatteryRun&) {}).runs;
  };
  EXPECT_EQ(runs(""), 5u);
  EXPECT_EQ(runs("# Seed limit: 2\n"), 2u);
  EXPECT_EQ(runs("# Seed limit: 9\n"), 5u);
}

}  // namespace raft::saved_scenario_test
