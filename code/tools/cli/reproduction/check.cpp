// Checks an exercise of the kind "reproduce". Linked in place of tutor/simulated_verdict.cpp.

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "analysis/linearizability/linearizability.h"
#include "sim/tutor/exercise_json.h"
#include "sim/tutor/readers_file.h"
#include "tools/cli/reproduction/buggy_program.h"
#include "tools/cli/reproduction/script_rules.h"

namespace raft::tutor {
namespace {

constexpr std::uint64_t seed_count = 10;

ScenarioRun run_with_bug(const Scenario& scenario, std::uint64_t seed) {
  static NodeType buggy;  // must outlive the run
  buggy = *scenario.setup.node;
  use_buggy_program(buggy);
  return run_scenario(scenario, {.node = &buggy, .seed = seed, .record = false, .go_on = true});
}

Linearizability check_history(const ScenarioRun& run) {
  return check_linearizability(run.stage().history());
}

bool fails_linearizable_expectation(const Scenario& scenario, const ScenarioRun& run) {
  return std::ranges::any_of(scenario.statements, [&](const Statement& statement) {
    const auto* expect = std::get_if<action::Expect>(&statement.action);
    return expect && std::holds_alternative<condition::Linearizable>(expect->condition.of) &&
           std::ranges::count(run.failures(), statement.line, &Diagnostic::line) > 0;
  });
}

Remark verbatim(std::string text) {
  return {.kind = Remark::Kind::program, .says = std::move(text)};
}

Verdict fails_without_bug(const ScenarioRun& run, const ReadersFile& mine, std::uint64_t seed) {
  return not_yet(
      fmt::format("A regression test must pass on the book's program, but yours fails there with "
                  "seed {}. Remove any expectation of wrong behavior, and put 'try' before an "
                  "action that is possible only with the bug:",
                  seed),
      run.passed() ? std::vector{verbatim(explanation(check_history(run)))} : told(run, mine));
}

Verdict depends_on_seed(std::uint64_t reproducing, std::uint64_t passing) {
  return not_yet(fmt::format(
      "Your scenario reproduces the complaint with seed {0}, but not with seed {1}. Election "
      "timeouts are random, so start each election yourself, and prefer 'deliver' to 'run'. To see "
      "what happens, replay it with '--seed {1}'.",
      reproducing, passing));
}

Verdict not_reproduced(Scenario scenario) {
  const ScenarioRun run = run_with_bug(scenario, 1);
  const Linearizability history = check_history(run);
  if (history.verdict == raft::Verdict::unknown) {
    return not_yet("Your scenario has too many overlapping requests to check. Send fewer.");
  }
  scenario.setup.check_invariants = true;
  scenario.setup.watched = InvariantSet::all();
  std::string advice = "Find a failure with the exercise's commands, and script its steps.";
  if (const auto violation = run_with_bug(scenario, 1).stage().violation()) {
    advice = fmt::format(
        "You have triggered the bug, because {} is violated. Continue until a 'request' gets a "
        "wrong response.",
        violation->invariant);
  } else if (!run.passed()) {
    advice = "The programs behave differently, but a 'request' must get a wrong result.";
  }
  Verdict verdict =
      not_yet("No client gets a wrong response from the exercise's program. " + advice);
  if (history.unknown_outcomes > 0) {
    verdict.remarks.push_back(
        {.says = fmt::format("Requests without a result: {}. Even a 'get' must be committed, so "
                             "deliver its messages if you need its result.",
                             history.unknown_outcomes)});
  }
  if (!run.passed_over().empty()) verdict.remarks.push_back(verbatim(passed_over_text(run)));
  return verdict;
}

Verdict compare_programs(Scenario scenario, const ReadersFile& mine) {
  // A violation would end the run before a client sees its effect.
  scenario.setup.check_invariants = false;
  scenario.setup.demanded = {};
  std::vector<std::uint64_t> reproducing;
  std::vector<std::uint64_t> passing;
  std::string evidence;
  bool test_fails = true;
  for (std::uint64_t seed = 1; seed <= seed_count; ++seed) {
    const ScenarioRun correct = run_scenario(scenario, {.seed = seed, .record = false});
    if (!correct.passed() || check_history(correct).window) {
      return fails_without_bug(correct, mine, seed);
    }
    const ScenarioRun buggy = run_with_bug(scenario, seed);
    const Linearizability history = check_history(buggy);
    test_fails = test_fails && fails_linearizable_expectation(scenario, buggy);
    (history.window ? reproducing : passing).push_back(seed);
    if (seed == 1) evidence = explanation(history);
  }
  if (reproducing.empty()) return not_reproduced(std::move(scenario));
  if (!passing.empty()) return depends_on_seed(reproducing.front(), passing.front());
  if (!test_fails) {
    return not_yet(
        "A client gets a wrong response, but your test doesn't check for it. End the scenario with "
        "'expect linearizable'.");
  }
  const std::string summary = fmt::format(
      "You reproduced the complaint. With each of {} seeds, your test passes on the book's program "
      "and fails on the exercise's:",
      seed_count);
  return {.solved = true, .remarks = {{.says = summary}, verbatim(evidence)}};
}

}  // namespace

Verdict simulated_verdict(const std::string& mine, const Json& exercise) {
  ReadersFile file{.name = text_in(exercise, "file"), .text = mine};
  // The parser skips a byte order mark, so one must not hide the first line from the rules.
  while (file.text.starts_with("\xef\xbb\xbf")) file.text.erase(0, 3);
  if (const auto error = node_error(file.text, text_in(exercise, "node")); !error.empty()) {
    return not_yet(error);
  }
  const auto scenario = parse_scenario(file.text, file.name);
  if (!scenario) return not_yet("Your scenario has a syntax error:", told(scenario.error()));
  if (const auto error = script_error(file.text, *scenario); !error.empty()) return not_yet(error);
  return compare_programs(*scenario, file);
}

}  // namespace raft::tutor
