#include "sim/tutor/predictions.h"

#include <fmt/format.h>

#include <algorithm>

#include "raft/core/ensure.h"
#include "sim/scenario/scenario_run.h"

namespace raft::tutor {
namespace {

// The end of the run without the rule.
std::vector<Remark> end_of(const BrokenRule& rule) {
  if (!rule.run.empty()) return {{.kind = Remark::Kind::program, .says = rule.run}};
  Scenario scenario = parse_scenario(rule.scenario, "run.raft").value();
  const NodeType* node = find_node_type(scenario.setup.node->name, rule.without).value();
  const ScenarioRun run = run_scenario(std::move(scenario), {.node = node, .go_on = true});
  const auto& violation = run.stage().violation();
  ensure(violation && violation->invariant == rule.breaks,
         "an exercise says which invariant its run breaks without the rule");
  std::vector<Remark> remarks{
      {.says = fmt::format("Without {}, {} is violated{}:", rule.without, violation->invariant,
                           violation->server ? " by " + to_string(*violation->server) : "")}};
  for (const std::string& fact : violation->facts) {
    remarks.push_back({.kind = Remark::Kind::item, .says = fact});
  }
  return remarks;
}

}  // namespace

Verdict predicted(std::string_view mine, const Key& key, const BrokenRule& rule) {
  const std::vector<JudgedAnswer> answers = judged_answers(mine, key);
  Verdict open = not_yet(
      "Predict first. You'll see the run without the rule after you answer these questions:");
  for (const auto& [question, wrong] : answers) {
    if (wrong == not_answered) {
      open.remarks.push_back({.kind = Remark::Kind::item, .says = question});
    }
  }
  if (open.remarks.size() > 1) return open;
  Verdict verdict = read(mine, key);
  std::vector<Remark> remarks = end_of(rule);
  remarks.insert(remarks.end(), verdict.remarks.begin(), verdict.remarks.end());
  verdict.remarks = std::move(remarks);
  return verdict;
}

}  // namespace raft::tutor
