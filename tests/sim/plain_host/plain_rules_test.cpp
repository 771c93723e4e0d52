/// @file
/// Each line of the plain Raft that is marked as a rule is needed: without it, a named property
/// fails.

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "analysis/invariants/rules.h"
#include "plain_checks.h"

namespace raft::plain_raft_test {
namespace {

struct MarkedRule {
  std::string_view name;
  std::string_view property;       // that is violated without the rule
  std::string_view scenario = "";  // a level's, a diagram's, or by default rules/NAME.raft
};

constexpr std::array marked_rules = {
    MarkedRule{"one-vote-per-term", "Vote Stability", "01-one-election/04-one-vote"},
    MarkedRule{"reject-stale-term", "Election Safety", "02-re-election/09-late-vote"},
    MarkedRule{"commit-on-quorum", "Leader Completeness", "06-no-quorum/01-nobody-else-has-it"},
    MarkedRule{"consistency-check", "Log Matching", "08-stale-log/13-same-index-another-term"},
    MarkedRule{"truncate-conflict", "State Machine Safety", "06-no-quorum/01-nobody-else-has-it"},
    MarkedRule{"election-restriction", "Leader Completeness", "08-stale-log/02-the-voter-looks"},
    MarkedRule{"commit-current-term", "Leader Completeness", "12-figure-8/03-one-entry-a-message"},
    MarkedRule{"persist-term", "Vote Stability", "11-persistence/04-a-vote-outlives-a-crash"},
    MarkedRule{"persist-vote", "Vote Stability", "11-persistence/04-a-vote-outlives-a-crash"},
    MarkedRule{"persist-log", "Leader Completeness", "11-persistence/07-what-was-confirmed"},
    MarkedRule{"one-change-at-a-time", "Leader Completeness", "diagrams/05-membership/two-changes"},
    MarkedRule{"commit-before-change", "Leader Completeness",
               "diagrams/05-membership/change-too-early"},
    MarkedRule{"joint-consensus", "Leader Completeness",
               "diagrams/05-membership/disjoint-majorities"},
    MarkedRule{"ignore-disruptive-servers", "Steady Leadership"},
    MarkedRule{"sync-before-rename", "Stable Storage"},
    MarkedRule{"sync-directory", "Stable Storage"},
    MarkedRule{"check-entry-term", "linearizability", "diagrams/06-cluster/overwritten-request"},
    MarkedRule{"sync-record", "Stable Storage"},
    MarkedRule{"verify-checksum", "Log Matching"},
    MarkedRule{"stop-on-corruption", "Stable Storage"},
    MarkedRule{"ignore-old-snapshot", "Apply Order"},
    MarkedRule{"keep-matching-log", "Leader Completeness"},
    MarkedRule{"skip-duplicate", "linearizability", "21-once/03-another-leader-answers"},
    MarkedRule{"skip-old", "linearizability", "21-once/05-an-old-copy-comes-late"},
    MarkedRule{"new-round-per-read", "linearizability",
               "tests/sim/plain_host/rules/verify-before-read"},
    MarkedRule{"verify-before-read", "linearizability"},
    MarkedRule{"commit-before-read", "linearizability"},
    MarkedRule{"pre-vote", "Steady Leadership"},
    MarkedRule{"match-poll", "Steady Leadership", "diagrams/10-availability/old-poll"},
    MarkedRule{"check-quorum", "Progress"},
};

std::string violation_in(const MarkedRule& rule, const NodeType& node) {
  std::string path(rule.scenario);
  if (path.empty()) path = "tests/sim/plain_host/rules/" + std::string(rule.name);
  if (path[0] <= '9') path = std::string(level_directory) + "/" + path;
  const ScenarioRun run = run_file(path + ".raft", node);
  if (run.stage().violation()) return run.stage().violation()->invariant;
  const auto anomaly = [](const Diagnostic& failure) {
    return failure.message.contains("found: not linearizable");
  };
  return std::ranges::any_of(run.failures(), anomaly) ? "linearizability" : "none";
}

TEST(PlainRules, the_final_version_needs_each_one) {
  for (const MarkedRule& rule : marked_rules) {
    // With real files, the simulator notices at the restart that something is forgotten.
    const bool persists = rule.name.starts_with("persist-");
    EXPECT_EQ(violation_in(rule, version("availability", rule.name)),
              persists ? "Stable Storage" : rule.property)
        << rule.name;
    EXPECT_EQ(violation_in(rule, version("availability")), "none") << rule.name;
  }
}

TEST(PlainRules, chapter_5_needs_each_of_its_safety_rules) {
  for (const MarkedRule& rule : marked_rules) {
    if (rule.name == "ignore-disruptive-servers") break;
    EXPECT_EQ(violation_in(rule, version("membership", rule.name)), rule.property) << rule.name;
    EXPECT_EQ(violation_in(rule, version("membership")), "none") << rule.name;
  }
}

TEST(PlainRules, each_one_is_tested_and_reports_name_its_file) {
  for (const std::string& node : node_names()) {
    if (!node.starts_with("plain-")) continue;
    for (const std::string& name : rules_of(node)) {
      EXPECT_EQ(std::ranges::count(marked_rules, name, &MarkedRule::name), 1) << name;
      std::ostringstream source;
      source << std::ifstream(in_checkout(file_of_plain_rule(node.substr(6), name))).rdbuf();
      EXPECT_TRUE(source.str().contains("// rule: " + name + "\n")) << node << ", " << name;
    }
  }
}

}  // namespace
}  // namespace raft::plain_raft_test
