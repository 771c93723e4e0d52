#include "cli/mine/first_difference.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/console/diagnosis_text.h"
#include "cli/mine/divergence.h"
#include "rendering/step_summary.h"
#include "rendering/words.h"
#include "text/readable.h"

namespace raft::mine {
namespace {

constexpr std::size_t max_rows = 4;
constexpr std::size_t max_row_length = 200;
constexpr std::size_t max_named_lines = 4;

constexpr const char* timer_note =
    "Only the timer differs, which may be harmless. Either your program uses other random numbers, "
    "or it resets the timer in another place.";
constexpr const char* tick_note =
    "A timer expires in only one of the runs, which may be harmless. Check how your program counts "
    "ticks, and where it resets the count.";
constexpr const char* input_note =
    "The inputs differ, which may be harmless. Sending the same messages in another order is "
    "enough "
    "to change their delays.";

std::vector<std::string> as_rows(std::vector<std::string> phrases) {
  if (phrases.empty()) return {"no such result"};
  if (phrases.size() > max_rows) {
    phrases[max_rows - 1] = fmt::format("and {} more", phrases.size() - max_rows + 1);
    phrases.resize(max_rows);
  }
  for (std::string& phrase : phrases) phrase = shortened(readable(phrase), max_row_length);
  return phrases;
}

// The last event of the step's own moment, so that a replay shows the state after the step.
std::uint64_t event_of(const IndexedRun& run, std::size_t position) {
  const RecordedStep& step = run.step(position);
  const std::vector<std::uint64_t>& events = run.events[position];
  if (events.empty()) return std::max<std::uint64_t>(step.events_before, 1);
  std::uint64_t last = events.front();
  for (const std::uint64_t event : events) {
    if (run.trace.events[event - 1].at == step.at) last = event;
  }
  return last;
}

// ---- Different inputs

const RecordedStep* step_or_null(const Trace& run, std::size_t position) {
  return position < run.steps.size() ? run.steps[position].get() : nullptr;
}

std::string next_step_row(const RecordedStep* step) {
  if (step == nullptr) return "no further step";
  return fmt::format("{} at {} ms", step_heading(*step), milliseconds(step->at));
}

FirstDifference describe_inputs(const IndexedRun& yours, const Trace& books, std::size_t position) {
  const RecordedStep* your_step = step_or_null(yours.trace, position);
  const RecordedStep* books_step = step_or_null(books, position);
  const bool yours_first = !books_step || (your_step && your_step->at <= books_step->at);
  const RecordedStep& first = *(yours_first ? yours.trace : books).steps.at(position);
  FirstDifference difference{
      .kind = FirstDifference::Kind::input,
      .event = event_of(yours, yours_first || position == 0 ? position : position - 1),
      .text = fmt::format("Your run and the book's first differ at {}, in which step comes next.",
                          whole_milliseconds(first.at)),
      .yours = {next_step_row(your_step)},
      .books = {next_step_row(books_step)},
      .note = first.input.ends_with("tick") ? tick_note : input_note};
  if (yours_first) difference.step = position;
  return difference;
}

// ---- Different behavior

std::vector<ChangedLine> changes_in_run(const Trace& run, BookSource& source) {
  std::set<const marks::Function*> seen;
  std::vector<ChangedLine> lines;
  for (const auto& step : run.steps) {
    for (const CodePath::Call& call : step->path->calls) {
      if (!seen.insert(call.function).second) continue;
      for (const ChangedLine& line : source.changed_lines(*call.function)) lines.push_back(line);
    }
  }
  return lines;
}

std::string other_changes_note(const std::vector<ChangedLine>& lines) {
  if (lines.empty() || lines.size() > max_named_lines) return "";
  std::string places;
  for (const ChangedLine& line : lines) {
    places += fmt::format("{}{}:{}", places.empty() ? "" : ", ", line.path, line.number);
  }
  return fmt::format(" Elsewhere, your code differs at {}.", places);
}

void add_changed_lines(FirstDifference& difference, const Trace& yours, const Trace& books,
                       std::size_t position, BookSource& source) {
  const CodePath& path = *yours.steps[position]->path;
  const auto lines = source.changed_lines(path, *books.steps[position]->path);
  std::vector<ChangedLine> others = changes_in_run(yours, source);
  for (const ChangedLine& line : lines) std::erase(others, line);

  if (lines.size() <= max_named_lines) difference.lines = lines;
  const bool is_only_suspect = lines.size() == 1 && others.empty();
  if (is_only_suspect && has_violation(yours) && !has_violation(books)) return;

  difference.note =
      is_only_suspect
          ? "No other recorded code differs, so start here, though a difference may be harmless."
          : "This difference may be harmless.";
  if (lines.size() > max_named_lines) {
    difference.note += " Too many of this step's lines differ from the book's to name one.";
    return;
  }
  if (lines.empty() && !path.calls.empty()) {
    difference.note +=
        " The step's recorded lines match the book's, so look at earlier steps, at declarations, "
        "and at the helpers that these lines call.";
  }
  difference.note += other_changes_note(others);
}

}  // namespace

RunComparison compare_runs(const Trace& yours, const Trace& books, bool crashed, unsigned chapter,
                           BookSource& source) {
  if (yours.steps.empty() || books.steps.empty()) return {};
  const IndexedRun run(yours);
  const auto [same_inputs, divergence] = align_runs(run, IndexedRun(books), chapter, crashed);
  if (!divergence) return {same_inputs};
  const auto& [kind, position, contrast] = *divergence;
  if (kind == FirstDifference::Kind::input) {
    return {same_inputs, describe_inputs(run, books, position)};
  }
  const RecordedStep& step = run.step(position);
  FirstDifference difference{
      .kind = kind,
      .step = position,
      .event = event_of(run, position),
      .text = fmt::format("Your program and the book's first differ at {}, when {}.",
                          whole_milliseconds(step.at), step_heading(step)),
      .yours = as_rows(contrast.yours),
      .books = as_rows(contrast.books)};
  if (kind == FirstDifference::Kind::timer) {
    difference.note = timer_note;
  } else {
    add_changed_lines(difference, yours, books, position, source);
  }
  if (run.events[position].empty()) {
    difference.note += difference.note.empty() ? "" : " ";
    difference.note +=
        "The step has no event, so a replay stops just before it. To see its code, run with --why "
        "difference.";
  }
  return {same_inputs, std::move(difference)};
}

}  // namespace raft::mine
