/// @file
/// Holds the plain Raft to the standard of the library: the own-Raft levels, the fuzzer and the
/// model checker. Set RAFT_PLAIN_SEEDS for a longer run of the fuzzer.

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>
#include <string_view>

#include "battery.h"
#include "campaign/campaign.h"
#include "explorer/beginning.h"
#include "explorer/search.h"
#include "pipelined_raft.h"
#include "plain_host/plain_host.h"
#include "scenario/scenario_run.h"
#include "simulation/catalogue.h"

namespace raft::plain_raft_test {
namespace {

constexpr std::string_view level_directory = "exercises/own-raft/levels";

std::filesystem::path in_checkout(std::string_view path) {
  return std::filesystem::path(RAFT_SOURCE_DIR) / path;
}

const NodeType& version(std::string_view name, std::string_view without = "") {
  return *find_node_type("plain-" + std::string(name), without).value();
}

// The final version with exercises/own-raft/pipelining.diff applied (pipelined.cmake).
std::unique_ptr<Host> make_pipelined(const Setup& setup) {
  return std::make_unique<plain_host::PlainHost<plain_pipelined::Server>>(setup, -1);
}

LevelVerdict run_level(const NodeType& node, unsigned number) {
  const auto levels = read_levels(in_checkout(level_directory), RAFT_SOURCE_DIR);
  EXPECT_TRUE(levels) << levels.error();
  return judge_level(levels.value().at(number - 1), node, [](const BatteryRun&) {});
}

void expect_passes_levels(const NodeType& node, std::initializer_list<unsigned> numbers) {
  for (const unsigned number : numbers) {
    const LevelVerdict verdict = run_level(node, number);
    const LevelFailure failure = verdict.failure.value_or(LevelFailure{});
    EXPECT_TRUE(verdict.passed()) << "level " << number << ", " << failure.run << "\n"
                                  << failure.report;
  }
}

TEST(PlainRaft, election_version_passes_the_first_level) {
  expect_passes_levels(version("election"), {1});
}

TEST(PlainRaft, safety_version_passes_the_levels_of_figure_2) {
  expect_passes_levels(version("safety"), {1, 2, 3, 4, 5, 6, 7, 8, 11, 12, 13, 14});
}

TEST(PlainRaft, final_version_passes_levels_1_to_15_except_10) {
  expect_passes_levels(own_node_type(version("membership").make),
                       {1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 12, 13, 14, 15});
}

// With own_node_type, the fuzzer of level 16 treats the server exactly like a reader's class.
TEST(PlainRaftLevel16, final_version_passes) {
  expect_passes_levels(own_node_type(version("membership").make), {16});
}

TEST(PlainRaftLevel16, final_version_with_pipelining_passes) {
  expect_passes_levels(own_node_type(make_pipelined), {16});
}

TEST(PlainRaft, final_version_sends_too_many_bytes_for_level_10) {
  const LevelVerdict verdict = run_level(own_node_type(version("membership").make), 10);
  const LevelFailure failure = verdict.failure.value_or(LevelFailure{});
  EXPECT_TRUE(failure.run.ends_with("04-burst.raft")) << failure.run;
  EXPECT_TRUE(failure.report.contains("bytes; the limit is")) << failure.report;
}

TEST(PlainRaft, final_version_with_pipelining_passes_levels_1_to_15) {
  expect_passes_levels(own_node_type(make_pipelined),
                       {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15});
}

TEST(PlainRaft, pipelining_resends_from_the_match_index_after_a_rejection) {
  std::ostringstream text;
  text << std::ifstream(in_checkout("tests/plain_host/lost-request-during-repair.raft")).rdbuf();
  ASSERT_FALSE(text.str().empty());
  const NodeType node = own_node_type(make_pipelined);
  const ScenarioRun run =
      run_scenario(parse_scenario(text.str(), "scenario").value(), {.node = &node});
  EXPECT_TRUE(run.passed()) << run.failures().front().text();
}

TEST(PlainRaft, final_version_passes_the_fuzzer) {
  const char* wanted = std::getenv("RAFT_PLAIN_SEEDS");
  const std::uint64_t seeds = wanted != nullptr ? std::stoull(wanted) : 50;
  const CampaignResult result =
      run_campaign({.node = &version("membership"), .seeds = seeds, .jobs = processor_cores()},
                   [](const CampaignResult&) { return true; });
  EXPECT_FALSE(result.failed) << "seed " << result.failed.value_or(DrawnRun{}).seed;
  EXPECT_EQ(result.tally.runs, seeds);
}

SearchResult explore(const NodeType& node, unsigned servers, const Bounds& bounds) {
  const Stage stage({.node = &node, .servers = servers, .record = false});
  return Search(begin_at(stage, bounds).value(), std::size_t{1} << 28).run();
}

TEST(PlainRaft, the_model_checker_finds_no_violation) {
  const NodeType& node = version("membership");
  EXPECT_EQ(explore(node, 3, {.terms = 1, .entries = 1, .crashes = 1}).end, SearchEnd::exhausted);
  EXPECT_EQ(explore(node, 2, {.terms = 2, .entries = 1, .crashes = 1}).end, SearchEnd::exhausted);
  EXPECT_EQ(explore(node, 2, {.terms = 1, .changes = 1, .newcomers = 1}).end, SearchEnd::exhausted);
}

TEST(PlainRaft, the_model_checker_finds_a_forgotten_vote) {
  const NodeType& node = version("safety", "persist-vote");
  EXPECT_EQ(explore(node, 3, {.terms = 1, .crashes = 1}).end, SearchEnd::violated);
}

struct Rule {
  std::string_view name;
  std::string_view invariant;  // that is violated without the rule
  std::string_view scenario;   // a level's, or else a path in the checkout
};

constexpr std::array rules = {
    Rule{"one-vote-per-term", "Vote Stability", "01-one-election/04-one-vote"},
    Rule{"reject-stale-term", "Election Safety", "02-re-election/09-late-vote"},
    Rule{"commit-on-quorum", "Leader Completeness", "06-no-quorum/01-nobody-else-has-it"},
    Rule{"consistency-check", "Log Matching", "08-stale-log/13-same-index-another-term"},
    Rule{"truncate-conflict", "State Machine Safety", "06-no-quorum/01-nobody-else-has-it"},
    Rule{"election-restriction", "Leader Completeness", "08-stale-log/02-the-voter-looks"},
    Rule{"commit-current-term", "Leader Completeness", "12-figure-8/03-one-entry-a-message"},
    Rule{"persist-term", "Vote Stability", "11-persistence/04-a-vote-outlives-a-crash"},
    Rule{"persist-vote", "Vote Stability", "11-persistence/04-a-vote-outlives-a-crash"},
    Rule{"persist-log", "Leader Completeness", "11-persistence/07-what-was-confirmed"},
    Rule{"one-change-at-a-time", "Leader Completeness", "diagrams/05-membership/two-changes"},
    Rule{"commit-before-change", "Leader Completeness", "diagrams/05-membership/change-too-early"},
    Rule{"joint-consensus", "Leader Completeness", "diagrams/05-membership/disjoint-majorities"},
};

std::string violation_in(std::string_view scenario, const NodeType& node) {
  const auto directory = in_checkout(scenario.starts_with("diagrams") ? "" : level_directory);
  std::ostringstream text;
  text << std::ifstream(directory / (std::string(scenario) + ".raft")).rdbuf();
  EXPECT_FALSE(text.str().empty()) << scenario;
  const ScenarioRun run = run_scenario(parse_scenario(text.str(), "scenario").value(),
                                       {.node = &node, .record = false, .go_on = true});
  return run.stage().violation().value_or(Violation{.invariant = "none"}).invariant;
}

TEST(PlainRaft, removing_a_marked_rule_violates_its_invariant) {
  for (const Rule& rule : rules) {
    const NodeType& without = version("membership", rule.name);
    EXPECT_EQ(violation_in(rule.scenario, without), rule.invariant) << rule.name;
    EXPECT_EQ(violation_in(rule.scenario, version("membership")), "none") << rule.name;
  }
}

TEST(PlainRaft, every_marked_rule_is_tested) {
  for (const char* node : {"election", "replication", "safety", "membership"}) {
    for (const std::string& name : rules_of(version(node).name)) {
      EXPECT_EQ(std::ranges::count(rules, name, &Rule::name), 1) << name;
    }
  }
}

}  // namespace
}  // namespace raft::plain_raft_test
