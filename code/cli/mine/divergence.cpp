#include "cli/mine/divergence.h"

#include <algorithm>
#include <cstdint>
#include <variant>

namespace raft::mine {
namespace {

void keep_first(std::optional<Divergence>& first, const Divergence& next) {
  if (!first && !next.contrast.empty()) first = next;
}

// Whether `run` has a step at this position that the other run had time for, too.
bool has_unmatched_step(const Trace& run, const Trace& other, std::size_t position) {
  if (position >= run.steps.size()) return false;
  return position < other.steps.size() || !has_violation(other);
}

// The invariants also see state that steps don't record, such as the state machine's.
std::optional<Divergence> violation_in(const IndexedRun& run, std::size_t position) {
  for (const std::uint64_t event : run.events[position]) {
    const auto* violated = std::get_if<trace::Violated>(&run.trace.events[event - 1].what);
    if (violated == nullptr) continue;
    return Divergence{.position = position,
                      .contrast = {{"violates " + violated->invariant}, {"violates no invariant"}}};
  }
  return std::nullopt;
}

}  // namespace

bool has_violation(const Trace& run) {
  return std::ranges::any_of(run.events, [](const TraceEvent& event) {
    return std::holds_alternative<trace::Violated>(event.what);
  });
}

Alignment align_runs(const IndexedRun& yours, const IndexedRun& books, unsigned chapter,
                     bool crashed) {
  using enum FirstDifference::Kind;
  const std::size_t finished = yours.trace.steps.size() - (crashed ? 1 : 0);
  const std::size_t count = std::min(finished, books.trace.steps.size());
  std::optional<Divergence> other_timer;
  std::optional<Divergence> other_save;
  std::size_t i = 0;
  for (; i < count && have_same_input(yours.step(i), books.step(i)); ++i) {
    const RecordedStep& step = yours.step(i);
    const Contrast contrast = compare_behavior(yours, books, i, chapter);
    if (!contrast.empty()) {
      if (other_save && step.input == "restarts") return {i + 1, other_save};
      if (other_timer && step.ticks != books.step(i).ticks) return {i + 1, other_timer};
      return {i + 1, Divergence{behavior, i, contrast}};
    }
    keep_first(other_timer, {timer, i, compare_timers(step, books.step(i))});
    keep_first(other_save, {behavior, i, compare_saves(step, books.step(i))});
  }
  if (crashed && i == finished) return {i};
  if (other_save || other_timer) return {i, other_save ? other_save : other_timer};
  const bool inputs_differ = has_unmatched_step(yours.trace, books.trace, i) ||
                             has_unmatched_step(books.trace, yours.trace, i);
  if (inputs_differ) return {i, Divergence{input, i}};
  if (i == 0 || has_violation(books.trace)) return {i};
  return {i, violation_in(yours, i - 1)};
}

}  // namespace raft::mine
