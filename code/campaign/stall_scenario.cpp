#include "campaign/stall_scenario.h"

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

}  // namespace

std::optional<DrawnRun> restate_as_stall(const DrawnRun& run, const NodeType& node,
                                         const NodeType& reference) {
  const auto original = parse_scenario(text_of(run.lines), "");
  if (!original || original->statements.empty()) return std::nullopt;
  const auto limit = recovery_timeouts * original->setup.timing.election_timeout_max;
  for (const char* goal : {"run until leader", "agree done=yes on 1", "agree done=yes"}) {
    DrawnRun stall{.seed = run.seed, .lines = tolerant_actions(run.lines, *original)};
    stall.demands_from = stall.lines.size();
    stall.lines.push_back(fmt::format("{} within {}ms", goal, limit));
    const auto scenario = parse_scenario(text_of(stall.lines), "");
    if (!scenario) continue;
    if (!run_scenario(*scenario, {.node = &reference, .record = false}).passed()) continue;
    const ScenarioRun tried = run_scenario(*scenario, {.node = &node, .record = false});
    if (tried.passed() || tried.stage().violation()) continue;
    stall.failure = Failure{.line = stall.lines.size(),
                            .what = stall.lines.back(),
                            .message = tried.failures().front().message};
    return stall;
  }
  return std::nullopt;
}

}  // namespace raft
