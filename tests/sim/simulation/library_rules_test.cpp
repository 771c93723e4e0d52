/// @file
/// Each line of the library's Raft that is marked as a rule is needed: some scenario passes with it
/// and fails without it.

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <sstream>
#include <string>

#include "sim/scenario/running.h"

namespace raft::library_rules_test {
namespace {

struct NeededRule {
  std::string_view name;
  std::string_view node;
  std::string_view property;  // that is violated without it; empty if an expectation fails instead
  std::string_view scenario;
};

constexpr auto needed_rules = std::to_array<NeededRule>({
    {"one-vote-per-term", "raft", "Vote Stability",
     "exercises/own-raft/levels/01-one-election/04-one-vote"},
    {"reject-stale-term", "raft", "Election Safety",
     "exercises/own-raft/levels/02-re-election/09-late-vote"},
    {"commit-on-quorum", "raft", "Leader Completeness",
     "exercises/own-raft/levels/06-no-quorum/01-nobody-else-has-it"},
    {"consistency-check", "raft", "State Machine Safety",
     "exercises/own-raft/levels/08-stale-log/13-same-index-another-term"},
    {"truncate-conflict", "raft", "State Machine Safety",
     "exercises/own-raft/levels/06-no-quorum/01-nobody-else-has-it"},
    {"election-restriction", "raft", "Leader Completeness",
     "exercises/own-raft/levels/08-stale-log/02-the-voter-looks"},
    {"commit-current-term", "raft", "Leader Completeness",
     "exercises/own-raft/levels/12-figure-8/03-one-entry-a-message"},
    {"persist-term", "raft", "Vote Stability",
     "exercises/own-raft/levels/11-persistence/04-a-vote-outlives-a-crash"},
    {"persist-vote", "raft", "Vote Stability",
     "exercises/own-raft/levels/11-persistence/04-a-vote-outlives-a-crash"},
    {"persist-log", "raft", "Leader Completeness",
     "exercises/own-raft/levels/11-persistence/07-what-was-confirmed"},
    {"one-change-at-a-time", "raft", "Leader Completeness", "diagrams/05-membership/two-changes"},
    {"commit-before-change", "raft", "Leader Completeness",
     "diagrams/05-membership/change-too-early"},
    {"joint-consensus", "raft", "Leader Completeness",
     "diagrams/05-membership/disjoint-majorities"},
    {"known-voters", "availability", "", "diagrams/10-availability/damaged-change"},
    {"limit-in-flight", "availability", "Bounded Memory", "diagrams/10-availability/slow-follower"},
    {"limit-uncommitted", "availability", "Bounded Memory",
     "diagrams/10-availability/commands-that-wait"},
    {"ignore-old-snapshot", "compaction", "", "tests/sim/simulation/rules/ignore-old-snapshot"},
    {"keep-matching-log", "compaction", "Leader Completeness",
     "tests/sim/simulation/rules/keep-matching-log"},
    {"new-round-per-read", "clients", "", "tests/sim/plain_host/rules/verify-before-read"},
    {"verify-before-read", "clients", "", "tests/sim/plain_host/rules/verify-before-read"},
    {"commit-before-read", "clients", "", "diagrams/09-clients/new-leader"},
    {"lease-expires", "clients", "", "diagrams/09-clients/lease-runs-out"},
    {"transfer-revokes-lease", "availability", "", "diagrams/10-availability/transfer-ends-lease"},
    {"wait-after-restart", "availability", "", "diagrams/10-availability/restart-keeps-lease"},
    {"wait-for-own-write", "availability", "Leader Completeness",
     "diagrams/10-availability/own-copy"},
    {"pre-vote", "availability", "Steady Leadership",
     "diagrams/10-availability/removed-while-away"},
    {"match-poll", "availability", "", "diagrams/10-availability/late-pre-vote"},
    {"ignore-disruptive-servers", "availability", "Steady Leadership",
     "diagrams/10-availability/removed-while-away"},
    {"check-quorum", "availability", "Progress", "diagrams/10-availability/one-way"},
});

ScenarioRun run_without(const NeededRule& rule, std::string_view without) {
  std::ostringstream text;
  text << std::ifstream(RAFT_SOURCE_DIR "/" + std::string(rule.scenario) + ".raft").rdbuf();
  return run(text.str(),
             {.node = find_node_type(rule.node, without).value(), .record = false, .go_on = true});
}

TEST(LibraryRules, AScenarioPassesWithEachRuleAndFailsWithoutIt) {
  for (const NeededRule& rule : needed_rules) {
    EXPECT_TRUE(run_without(rule, "").failures().empty()) << rule.name;
    const ScenarioRun disabled = run_without(rule, rule.name);
    EXPECT_FALSE(disabled.failures().empty()) << rule.name;
    EXPECT_EQ(disabled.stage().violation().value_or(Violation{}).invariant, rule.property)
        << rule.name;
  }
}

TEST(LibraryRules, EachOneHasAScenario) {
  for (const std::string& name : rules_of("availability")) {
    EXPECT_EQ(std::ranges::count(needed_rules, name, &NeededRule::name), 1) << name;
  }
}

}  // namespace
}  // namespace raft::library_rules_test
