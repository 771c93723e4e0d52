#include "raft/testing/fuzz.h"

#include <algorithm>
#include <stdexcept>
#include <utility>
#include <variant>

#include "raft/testing/diagnosis.h"
#include "raft/testing/fuzz_run.h"
#include "raft/testing/report.h"

namespace raft::testing {
namespace {

Failure to_failure(RunOutcome run, const Symptom& symptom, const Diagnosis& diagnosis) {
  // The other replicas finish the tick in which one has failed.
  std::vector<Recording::Event>& events = run.recording.events;
  const auto last = std::ranges::find_if(events, [](const Recording::Event& event) {
    return std::holds_alternative<Recording::Failed>(event.what);
  });
  if (last != events.end()) events.erase(last + 1, events.end());

  Failure failure{.cause = diagnosis.cause,
                  .seed = run.seed,
                  .index = symptom.index,
                  .report = write_report(run.seed, symptom, diagnosis),
                  .recording = std::make_shared<Recording>(std::move(run.recording))};
  for (const Step& step : diagnosis.experiment.steps) {
    if (step.kind == Step::Kind::apply) failure.commands.push_back(step.command.bytes);
  }
  return failure;
}

}  // namespace

std::optional<Failure> fuzz(const FuzzOptions& options) {
  if (!options.machine || !options.command || options.seeds == 0 || options.max_commands == 0) {
    throw std::logic_error("fuzz() needs `machine`, `command`, and at least one seed and command");
  }
  // A run takes milliseconds, so a clock that counts seconds may stand still during each.
  std::optional<ClockTest> clock_test;
  RunOutcome longest;
  for (std::uint64_t i = 0; i < options.seeds; ++i) {
    RunOutcome run = run_seed(options, options.first_seed + i);
    const Laboratory laboratory(options, run.queries);
    if (const std::optional<Symptom> symptom = run.symptom) {
      const Diagnosis diagnosis = diagnose(laboratory, run.commands);
      return to_failure(std::move(run), *symptom, diagnosis);
    }
    if (clock_test && run.commands.size() <= 2 * longest.commands.size()) continue;
    clock_test.emplace(laboratory, run.commands);
    longest = std::move(run);
  }
  const auto diagnosis = clock_test->finish();
  if (!diagnosis) return std::nullopt;
  const Symptom symptom{"A later replay of the log differs",
                        diagnosis->experiment.steps.back().command.context.index};
  return to_failure(std::move(longest), symptom, *diagnosis);
}

}  // namespace raft::testing
