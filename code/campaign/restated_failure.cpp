#include "campaign/restated_failure.h"

#include <fmt/format.h>

#include <string>
#include <variant>
#include <vector>

#include "scenario/scenario_run.h"
#include "text/lines.h"

namespace raft {
namespace {

// The fuzzer allows as many election timeouts for a recovery.
constexpr unsigned recovery_timeouts = 20;

// The setup, and then each action with a `try`, because it may be impossible for another program.
std::vector<std::string> tolerant_actions(std::vector<std::string> lines, const Scenario& parsed) {
  lines.resize(parsed.statements.front().line - 1);
  for (const Statement& statement : parsed.statements) {
    if (std::holds_alternative<action::Expect>(statement.action)) continue;
    if (std::holds_alternative<action::Note>(statement.action)) continue;
    lines.push_back((statement.tolerant ? "" : "try ") + statement.text);
  }
  return lines;
}

std::optional<Failure> failure_of_node_alone(const std::vector<std::string>& lines,
                                             const NodeType& node, const NodeType& reference) {
  const auto scenario = parse_scenario(text_of(lines), "");
  if (!scenario || !run_scenario(*scenario, {.node = &reference, .record = false}).passed()) {
    return std::nullopt;
  }
  const ScenarioRun run = run_scenario(*scenario, {.node = &node, .record = false});
  if (run.passed() || run.stage().violation()) return std::nullopt;
  return Failure{.line = lines.size(),
                 .what = lines.back(),
                 .message = run.failures()[0].message,
                 .expectation = lines.back().starts_with("expect")};
}

}  // namespace

std::optional<DrawnRun> restate_failure(const DrawnRun& run, const NodeType& node,
                                        const NodeType& reference) {
  const auto original = parse_scenario(text_of(run.lines), "");
  if (!original || original->statements.empty()) return std::nullopt;
  const auto limit = recovery_timeouts * original->setup.timing.election_timeout_max;
  // With these repairs, shrinking cannot leave a fault that causes a stall by itself. But some
  // mistakes, as in pre-vote, show only while a link is cut.
  const std::vector<std::string> repairs = {"heal", "release", "network loss 0%"};
  std::vector<std::string> goals;
  for (const char* goal : {"run until leader", "agree done=yes on 1", "agree done=yes"}) {
    goals.push_back(fmt::format("{} within {}ms", goal, limit));
  }
  // This expectation already holds for every correct program.
  if (run.lines.back() == "expect linearizable") goals = {run.lines.back()};
  for (const bool repaired : {true, false}) {
    for (const std::string& goal : goals) {
      DrawnRun restated{.seed = run.seed, .lines = tolerant_actions(run.lines, *original)};
      restated.demands_from = restated.lines.size();
      if (repaired) restated.lines.insert(restated.lines.end(), repairs.begin(), repairs.end());
      restated.lines.push_back(goal);
      restated.failure = failure_of_node_alone(restated.lines, node, reference);
      if (restated.failure) return restated;
    }
  }
  return std::nullopt;
}

}  // namespace raft
