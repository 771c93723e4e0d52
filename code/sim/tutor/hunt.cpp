#include "sim/tutor/hunt.h"

#include <fmt/format.h>

#include <utility>

#include "sim/bugs/bugs.h"
#include "sim/tutor/near_miss.h"

namespace raft::tutor {
namespace {

ScenarioRun run_on(const Scenario& scenario, const NodeType* node) {
  return run_scenario(scenario, {.node = node, .record = false, .go_on = node != nullptr});
}

const NodeType* right_node(std::string_view name) {
  return name.empty() ? nullptr : find_node_type(name).value();
}

}  // namespace

Verdict hunt(const ReadersFile& mine, std::string_view node, std::string_view bug,
             bool needs_violation) {
  const auto scenario = parse_scenario(mine.text, mine.name);
  if (!scenario) return not_yet("Your scenario has a syntax error:", told(scenario.error()));
  if (std::string refused = too_long(*scenario); !refused.empty()) return not_yet(refused);
  const ScenarioRun right = run_on(*scenario, right_node(node));
  if (!right.passed()) {
    return not_yet(
        "Your scenario must pass on the correct implementation, but it fails there. Fix this "
        "first:",
        told(right, mine));
  }
  const Bug& known = *find_bug(bug).value();
  const ScenarioRun wrong = run_on(*scenario, &known.node);
  if (wrong.passed()) {
    return not_yet(
        "Your scenario passes on both implementations, but it must fail on the buggy one.",
        near_miss(wrong, right_node(node), known, needs_violation));
  }
  std::vector<Remark> says = told(wrong, mine, fmt::format(" --bug {}", bug));
  if (wrong.failures().empty()) {
    return not_yet(
        fmt::format("Your scenario passes on the correct implementation. On the buggy one, a "
                    "statement can't be carried out, but no invariant or 'expect' fails, so the "
                    "bug isn't caught. Put 'try' before that statement, and {}:",
                    needs_violation ? "continue the run until an invariant is violated"
                                    : "add an 'expect' for the correct behavior"),
        std::move(says));
  }
  if (wrong.undecided()) {
    return not_yet(
        "Your scenario passes on the correct implementation, but the check of the buggy one was "
        "inconclusive. Try a shorter scenario:",
        std::move(says));
  }
  Verdict verdict = not_yet(
      "You caught the bug. Your scenario passes on the correct implementation and fails on the "
      "buggy one:",
      std::move(says));
  verdict.solved = true;
  if (!known.changes.empty()) {
    verdict.remarks.push_back({.says = "Here is the correct code (-) and the bug (+):"});
    verdict.remarks.push_back({.kind = Remark::Kind::program, .says = diff_of(known)});
  }
  return verdict;
}

}  // namespace raft::tutor
