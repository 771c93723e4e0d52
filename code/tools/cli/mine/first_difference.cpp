#include "tools/cli/mine/first_difference.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/rendering/step_summary.h"
#include "analysis/text/readable.h"
#include "tools/cli/console/diagnosis_text.h"
#include "tools/cli/mine/statement_log.h"

namespace raft::mine {
namespace {

constexpr std::size_t max_rows = 3;
constexpr std::size_t max_row_length = 200;
constexpr std::size_t max_other_groups = 2;

// The group's own difference, and then the step's others that matter as much.
std::vector<const Difference*> shown_differences(const DifferenceGroup& group) {
  std::vector<const Difference*> shown = {group.difference};
  for (const Difference& other : group.step->differences) {
    const auto is_like = [&](const Difference* one) { return one->name == other.name; };
    if (other.concern != group.difference->concern || std::ranges::any_of(shown, is_like)) continue;
    if (shown.size() < max_rows) shown.push_back(&other);
  }
  return shown;
}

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

// ---- Notes

// The members that the reader has added, if the step uses them.
std::set<std::string_view> added_state(const CodePath& path, const Sources& sources) {
  std::set<std::string_view> used;
  for (const char* type : {"Server", "Replica"}) {
    const std::vector<std::string_view> books = sources.books.members(type);
    for (const std::string_view member : sources.yours.members(type)) {
      const auto uses = [&](const CodePath::Call& call) {
        return mentions(tokenize_source(call.function->text, 1), member);
      };
      if (std::ranges::count(books, member) == 0 && std::ranges::any_of(path.calls, uses)) {
        used.insert(member);
      }
    }
  }
  return used;
}

std::string state_note(const RunDifferences& found, const CodePath& path, const Sources& sources) {
  std::string note;
  if (const auto added = added_state(path, sources); !added.empty()) {
    note = fmt::format(" The book's server has no {}, so its state was not quite the same.",
                       fmt::join(added, " or "));
  }
  if (found.not_copied.empty()) return note;
  return note +
         fmt::format(" Your server has no {} of the book's type, so the book's server ran without.",
                     fmt::join(found.not_copied, " or "));
}

std::string concern_note(Concern concern, FailedRun::Failure failure) {
  if (concern == Concern::safety) return " A difference of this kind can break safety.";
  if (failure == FailedRun::Failure::expectation) {
    return concern <= Concern::progress
               ? " The script assumes the book's behavior here, but no invariant is violated."
               : " The script assumes the book's choice here, so yours need not be a mistake.";
  }
  if (concern == Concern::storage) return " Unless your format differs, check this first.";
  if (failure == FailedRun::Failure::violation) return "";
  if (concern == Concern::progress) return " A difference of this kind can stall a cluster.";
  return failure == FailedRun::Failure::stall
             ? " Correct programs can differ in this way, but the run's deadline assumes the "
               "book's choice."
             : " Correct programs can differ in this way.";
}

FirstDifference describe_group(const DifferenceGroup& group, const RunDifferences& found,
                               const FailedRun& run, const Sources& sources) {
  const DifferingStep& step = *group.step;
  const std::vector<const Difference*> shown = shown_differences(group);
  const CodePath path = log_statements(step.yours, step.input).path;
  FirstDifference first{
      .kind = group.concern == Concern::timer ? FirstDifference::Kind::timer
                                              : FirstDifference::Kind::behavior,
      .step = step.position,
      .event = event_of(run.trace, step),
      .lines = responsible_lines(step, shown, sources),
      .note = concern_note(group.concern, run.failure) + state_note(found, path, sources)};
  first.note.erase(0, 1);
  if (step.is_idle) first.idle_tick = record_idle_tick(run.trace, step, path);
  const RecordedStep& recorded = step.is_idle ? *first.idle_tick : *run.trace.steps[step.position];
  first.moment = fmt::format("At {}, {}", whole_milliseconds(recorded.at), step_heading(recorded));
  for (const Difference* difference : shown) {
    first.yours.push_back(shortened(readable(difference->yours), max_row_length));
    first.books.push_back(shortened(readable(difference->books), max_row_length));
  }
  return first;
}

// One mistake or one design shows in several groups.
bool repeats(const FirstDifference& added, const FirstDifference& shown) {
  if (added.step == shown.step && !added.idle_tick == !shown.idle_tick) return true;
  return !added.lines.empty() && !shown.lines.empty() &&
         added.lines.front().function == shown.lines.front().function;
}

}  // namespace

std::optional<FirstDifference> describe_differences(const RunDifferences& found,
                                                    const FailedRun& run, const Sources& sources) {
  std::optional<FirstDifference> best;
  for (const auto& group : found.groups.ranked(run)) {
    // A crash has its own line, which a mere choice of design would only distract from.
    if (run.failure == FailedRun::Failure::crash && group.concern > Concern::progress) continue;
    FirstDifference added = describe_group(group, found, run, sources);
    const auto is_repeated = [&](const FirstDifference& shown) { return repeats(added, shown); };
    if (!best) {
      best = std::move(added);
    } else if (!is_repeated(*best) && std::ranges::none_of(best->others, is_repeated)) {
      best->others.push_back(std::move(added));
      if (best->others.size() == max_other_groups) break;
    }
  }
  return best;
}

}  // namespace raft::mine
