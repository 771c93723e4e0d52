#include "cli/console/run_diagnosis.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <optional>
#include <variant>

#include "cli/console/book_comparison.h"
#include "cli/console/muted_output.h"
#include "cli/console/reader_program.h"
#include "cli/console/stall.h"
#include "scenario/scenario_printer.h"
#include "scenario/shrink.h"
#include "text/readable.h"

namespace raft {
namespace {

// A longer run is not recorded unless the user has asked for that, because it needs much memory.
constexpr std::uint64_t max_recorded_messages = 200'000;
constexpr std::uint64_t max_shrinking_steps = 1'000'000;  // about a second

ScenarioOverrides same_setup(const ScenarioRun& run) {
  return {.node = run.stage().setup().node, .seed = run.stage().setup().seed, .go_on = true};
}

// Goes on until the statement in this line has failed, and returns it.
const Statement* run_to_failure(ScenarioRun& run, std::size_t line) {
  while (const Statement* statement = run.upcoming()) {
    run.next();
    for (const auto* problems : {&run.failures(), &run.passed_over()}) {
      if (!problems->empty() && problems->back().line == line) return statement;
    }
  }
  return nullptr;
}

RunFailure unmet_expectation(const Diagnostic& problem, const Stage& stage) {
  constexpr std::size_t max_length = 300;
  std::string text = fmt::format("Line {} of the scenario: {}", problem.line, problem.message);
  std::ranges::replace(text, '\n', ' ');
  return {.event = stage.trace().events.size(),
          .label = "Expectation not met",
          .text = shortened(readable(text), max_length)};
}

// Advances `again`, which is a new run of the same scenario, to the first failure of `run`.
std::optional<RunFailure> first_failure(const ScenarioRun& run, ScenarioRun& again) {
  if (run.passed()) return std::nullopt;
  const Diagnostic& problem = (run.failures().empty() ? run.passed_over() : run.failures()).front();
  const Statement* statement = run_to_failure(again, problem.line);
  if (statement == nullptr || again.stage().violation()) return std::nullopt;
  return find_stall(again.stage(), *statement).value_or(unmet_expectation(problem, again.stage()));
}

}  // namespace

Diagnosis diagnose(const ScenarioRun& run) {
  const Stage& stage = run.stage();
  if (run.passed() || run.undecided()) return {};
  const bool recorded = !stage.trace().events.empty();
  if (!recorded && stage.counts().messages_sent > max_recorded_messages) return {};

  const MutedOutput output(stdout);
  const MutedOutput errors(stderr);
  ScenarioRun again(run.scenario(), same_setup(run));
  Diagnosis diagnosis{.failure = first_failure(run, again)};
  if (book_fails_alike(run)) {
    if (diagnosis.failure) diagnosis.failure->advice.clear();
  } else if (can_compare(*stage.setup().node)) {
    if (!recorded) again.finish();
    diagnosis.difference =
        difference_from_book(run.scenario(), (recorded ? run : again).stage().trace());
  }
  return diagnosis;
}

std::vector<std::string> shrink_stalled_run(const ScenarioRun& run) {
  const std::optional<NodeType> books_node = with_books_code(*run.stage().setup().node);
  if (!books_node || run.failures().empty()) return {};
  const MutedOutput output(stdout);
  const MutedOutput errors(stderr);
  ScenarioRun again(run.scenario(), same_setup(run));
  const Statement* failed = run_to_failure(again, run.failures().front().line);
  if (failed == nullptr) return {};

  const std::vector<Statement>& all = again.scenario().statements;
  StageSetup setup = run.stage().setup();
  setup.title.clear();
  setup.record = true;
  std::uint64_t steps = 0;
  const auto only_yours_stalls = [&](const std::vector<std::size_t>& positions) {
    if (steps > max_shrinking_steps) return false;
    Scenario scenario{.setup = setup};
    for (const std::size_t position : positions) scenario.statements.push_back(all[position]);
    scenario.statements.push_back(*failed);
    if (!run_scenario(scenario, {.node = &*books_node, .record = false}).passed()) return false;
    const ScenarioRun trial = run_scenario(scenario);
    steps += trial.stage().counts().steps;
    return !trial.passed() && trial.failures().front().line == failed->line &&
           !trial.stage().violation() && find_stall(trial.stage(), *failed);
  };
  std::vector<std::size_t> before(static_cast<std::size_t>(failed - all.data()));
  std::iota(before.begin(), before.end(), std::size_t{0});
  const std::vector<std::size_t> kept = shrink(before, only_yours_stalls, /*most_trials=*/400);
  if (kept == before) return {};

  std::vector<std::string> lines;
  for (const Action& action : beginning_of(setup)) lines.push_back(to_text(action));
  for (const std::size_t position : kept) lines.push_back(all[position].text);
  lines.push_back(failed->text);
  return lines;
}

}  // namespace raft
