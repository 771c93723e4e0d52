#include "tools/cli/mine/first_difference.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "analysis/rendering/step_summary.h"
#include "tools/cli/console/diagnosis_text.h"
#include "tools/cli/mine/group_description.h"
#include "tools/cli/mine/statement_log.h"

namespace raft::mine {
namespace {

// The last event of the step's own moment, so that a replay shows the state after the step.
std::uint64_t event_of(const Trace& trace, const DifferingStep& step) {
  if (step.is_idle) return std::max<std::uint64_t>(step.events_before, 1);
  const RecordedStep& recorded = *trace.steps[step.position];
  const std::vector<std::uint64_t> events = events_by_step(trace)[step.position];
  if (events.empty()) return std::max<std::uint64_t>(recorded.events_before, 1);
  std::uint64_t last = events.front();
  for (const std::uint64_t event : events) {
    if (trace.events[event - 1].at == recorded.at) last = event;
  }
  return last;
}

// An idle tick changes only the timer, so the other variables are those of the step before.
std::shared_ptr<const RecordedStep> record_idle_tick(const Trace& trace, const DifferingStep& step,
                                                     CodePath path) {
  ServerCopy server = step.yours;
  RecordedStep tick{.server = step.server,
                    .at = step.at,
                    .ticks = server.state().ticks,
                    .variables = last_step_of(trace, step.server, step.position)->variables,
                    .path = std::make_shared<const CodePath>(std::move(path)),
                    .events_before = step.events_before};
  plain_host::describe_input(tick, Input{Tick{}}, /*chapter=*/2);
  server.run(step.input);
  for (auto& [name, value] : tick.variables) {
    if (std::string_view(name) == "ticks") value = std::to_string(server.state().ticks);
  }
  return std::make_shared<const RecordedStep>(std::move(tick));
}

std::string concern_note(Concern concern, FailedRun::Failure failure) {
  if (concern == Concern::safety) return "A difference of this kind can break safety.";
  if (failure == FailedRun::Failure::expectation) {
    return concern <= Concern::progress
               ? "The script assumes the book's behavior here, but no invariant is violated."
               : "The script assumes the book's choice here, so yours need not be a mistake.";
  }
  if (concern == Concern::storage) return "Unless your format differs, check this first.";
  if (failure == FailedRun::Failure::violation) return "";
  if (concern == Concern::progress) return "A difference of this kind can stall a cluster.";
  return failure == FailedRun::Failure::stall
             ? "Correct programs can differ in this way, but the run's deadline assumes the "
               "book's choice."
             : "Correct programs can differ in this way.";
}

FirstDifference::Harm harm_of(Concern concern) {
  using enum FirstDifference::Harm;
  if (concern == Concern::safety) return safety;
  return concern == Concern::progress ? progress : none;
}

FirstDifference locate_in_run(const DifferenceGroup& group, const FailedRun& run) {
  const DifferingStep& step = *group.step;
  FirstDifference first{.kind = group.concern == Concern::timer ? FirstDifference::Kind::timer
                                                                : FirstDifference::Kind::behavior,
                        .harm = harm_of(group.concern),
                        .step = step.position,
                        .event = event_of(run.trace, step),
                        .note = concern_note(group.concern, run.failure)};
  if (step.is_idle) {
    first.idle_tick =
        record_idle_tick(run.trace, step, log_statements(step.yours, step.input).path);
  }
  const RecordedStep& recorded = step.is_idle ? *first.idle_tick : *run.trace.steps[step.position];
  first.moment = fmt::format("At {}, {}", whole_milliseconds(recorded.at), step_heading(recorded));
  return first;
}

}  // namespace

std::optional<FirstDifference> describe_differences(const RunDifferences& found,
                                                    const FailedRun& run, const Sources& sources) {
  std::vector<DifferenceGroup> groups = found.groups.ranked(run);
  // A crash has its own line, which a mere choice of design would only distract from.
  std::erase_if(groups, [&](const DifferenceGroup& group) {
    return run.failure == FailedRun::Failure::crash && group.concern > Concern::progress;
  });
  return describe_groups(groups, found, sources,
                         [&](const DifferenceGroup& group) { return locate_in_run(group, run); });
}

}  // namespace raft::mine
