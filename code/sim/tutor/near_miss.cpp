#include "sim/tutor/near_miss.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/rendering/words.h"
#include "analysis/trace/flights.h"
#include "analysis/trace/recorded_step.h"
#include "sim/scenario/differences.h"
#include "sim/simulation/step_scope.h"

namespace raft::tutor {
namespace {

/// The same thing in the two runs. Each text is a sentence without its period.
struct RunDifference {
  std::string with_bug;
  std::string without_bug;
};

/// The first difference of one kind, and the statement during which it arose.
struct FirstDifference {
  const Statement* statement;
  RunDifference what;
};

// ---- state

std::string entry_at(const Log& log, LogIndex index) {
  if (index <= log.start()) return "a snapshot";
  return log.contains(index) ? entry_text(log[index]) : "no entry";
}

std::optional<RunDifference> log_difference(const std::string& owner, const Log& buggy,
                                            const Log& correct) {
  const auto index = parting(buggy, correct);
  if (!index) return std::nullopt;
  const auto text = [&](const Log& log) {
    return fmt::format("{} has {} at index {}", owner, entry_at(log, *index), index->value);
  };
  return RunDifference{text(buggy), text(correct)};
}

std::string term_and_vote_text(const TermAndVote& state) {
  return fmt::format("term {} and {}", state.current_term.value,
                     state.voted_for ? "a vote for " + to_string(*state.voted_for) : "no vote");
}

std::optional<RunDifference> disk_difference(ServerId server, const Stage& buggy,
                                             const Stage& correct) {
  const auto with_bug = buggy.driver(server).on_disk();
  const auto without_bug = correct.driver(server).on_disk();
  if (!with_bug || !without_bug) return std::nullopt;
  const std::string disk = to_string(server) + "'s disk";
  if (with_bug->term_and_vote == without_bug->term_and_vote) {
    return log_difference(disk, with_bug->log, without_bug->log);
  }
  return RunDifference{disk + " has " + term_and_vote_text(with_bug->term_and_vote),
                       disk + " has " + term_and_vote_text(without_bug->term_and_vote)};
}

// Compares what an `expect` statement can check.
std::optional<RunDifference> server_difference(ServerId server, const Stage& buggy,
                                               const Stage& correct) {
  if (!buggy.running(server) || !correct.running(server)) return std::nullopt;
  const std::string name = to_string(server);
  const auto facts = [&](const View& view) {
    return std::vector{fmt::format("{} is a {}", name, role_text(view.role)),
                       fmt::format("{} has {}", name, term_and_vote_text(view.term_and_vote)),
                       fmt::format("{}'s commit index is {}", name, view.commit_index.value),
                       fmt::format("{} uses the configuration {}", name, members_of(view.members))};
  };
  const View with_bug = buggy.view(server);
  const View without_bug = correct.view(server);
  const std::vector<std::string> ours = facts(with_bug);
  const std::vector<std::string> theirs = facts(without_bug);
  const auto [one, other] = std::ranges::mismatch(ours, theirs);
  if (one != ours.end()) return RunDifference{*one, *other};
  return log_difference(name, *with_bug.log, *without_bug.log);
}

std::optional<RunDifference> on_any_server(auto compare, const Stage& buggy, const Stage& correct) {
  for (const ServerId server : buggy.servers()) {
    if (!correct.servers().contains(server)) continue;
    if (auto difference = compare(server, buggy, correct)) return difference;
  }
  return std::nullopt;
}

std::optional<RunDifference> variable_difference(const RecordedStep& buggy,
                                                 const RecordedStep& correct) {
  const auto [one, other] = std::ranges::mismatch(buggy.variables, correct.variables, {},
                                                  &NamedValue::value, &NamedValue::value);
  if (one == buggy.variables.end() || other == correct.variables.end()) return std::nullopt;
  const auto text = [&](const NamedValue& variable) {
    return fmt::format("at {} ms, {}'s {} is {}", milliseconds(buggy.at), to_string(buggy.server),
                       variable.name, variable.value);
  };
  return RunDifference{text(*one), text(*other)};
}

// ---- the two runs

// The events of one statement. A last text marks their end, so that neither run's list can be a
// prefix of the other's.
std::vector<std::string> event_texts(const Stage& stage, const trace::Flights& flights,
                                     std::size_t begin, std::size_t end) {
  std::vector<std::string> texts;
  for (const TraceEvent& event : std::span(stage.trace().events).subspan(begin, end - begin)) {
    texts.push_back(fmt::format("at {} ms, {}", milliseconds(event.at), sentence(event, flights)));
  }
  texts.emplace_back("nothing more happens in that line");
  return texts;
}

/// Runs a scenario with and without a bug, a statement at a time.
class RunPair {
 public:
  RunPair(const Scenario& scenario, const NodeType* correct_node, const Bug& bug)
      : buggy_(scenario, {.node = &bug.node, .go_on = true}),
        correct_(scenario, {.node = correct_node}) {
    while (const Statement* statement = buggy_.upcoming()) {
      buggy_.next();
      correct_.next();
      ends_.push_back({.statement = statement,
                       .buggy_events = buggy().trace().events.size(),
                       .correct_events = correct().trace().events.size(),
                       .steps = buggy().trace().steps.size()});
      if (bug.node.habit == nullptr || first_on_disk_) continue;
      if (auto difference = on_any_server(disk_difference, buggy(), correct())) {
        first_on_disk_ = {statement, *std::move(difference)};
      }
    }
  }

  const Stage& buggy() const { return buggy_.stage(); }
  const Stage& correct() const { return correct_.stage(); }

  /// The first event that differs, in what happens or in its time.
  std::optional<FirstDifference> first_in_events() const {
    const trace::Flights buggy_flights(buggy().trace());
    const trace::Flights correct_flights(correct().trace());
    End begin{};
    for (const End& end : ends_) {
      const auto ours = event_texts(buggy(), buggy_flights, begin.buggy_events, end.buggy_events);
      const auto theirs =
          event_texts(correct(), correct_flights, begin.correct_events, end.correct_events);
      const auto [one, other] = std::ranges::mismatch(ours, theirs);
      if (one != ours.end()) return FirstDifference{end.statement, {*one, *other}};
      begin = end;
    }
    return std::nullopt;
  }

  /// The first variable or disk that differs. Steps are compared only while they correspond.
  std::optional<FirstDifference> first_in_state() const {
    const auto& ours = buggy().trace().steps;
    const auto& theirs = correct().trace().steps;
    if (first_on_disk_ || ends_.empty()) return first_on_disk_;
    for (std::size_t i = 0; i < std::min(ours.size(), theirs.size()); ++i) {
      const RecordedStep& one = *ours[i];
      const RecordedStep& other = *theirs[i];
      if (one.server != other.server || one.at != other.at || one.input != other.input) break;
      if (auto difference = variable_difference(one, other)) {
        return FirstDifference{std::ranges::upper_bound(ends_, i, {}, &End::steps)->statement,
                               *std::move(difference)};
      }
    }
    return std::nullopt;
  }

 private:
  /// How many events and steps there were after a statement.
  struct End {
    const Statement* statement;
    std::size_t buggy_events;
    std::size_t correct_events;
    std::size_t steps;
  };

  ScenarioRun buggy_;
  ScenarioRun correct_;
  std::vector<End> ends_;
  std::optional<FirstDifference> first_on_disk_;
};

// ---- the report

void add_difference(std::vector<Remark>& remarks, std::string heading, const RunDifference& what) {
  remarks.push_back({.says = std::move(heading)});
  remarks.push_back({.kind = Remark::Kind::item, .says = "With the bug: " + what.with_bug + "."});
  remarks.push_back({.kind = Remark::Kind::item, .says = "Without it: " + what.without_bug + "."});
}

std::string line_of(const FirstDifference& difference) {
  return fmt::format("line {} ('{}')", difference.statement->line, difference.statement->text);
}

void add_what_is_missing(std::vector<Remark>& remarks, const RunPair& runs, bool needs_violation) {
  const std::string_view advice =
      needs_violation ? "continue the run until an invariant is violated"
                      : "add an 'expect' for the correct behavior, or continue the run until an "
                        "invariant is violated";
  if (const auto left = on_any_server(server_difference, runs.buggy(), runs.correct())) {
    add_difference(remarks, "The runs still differ at the end:", *left);
    remarks.push_back({.says = fmt::format("No check fails yet, so {}.", advice)});
    return;
  }
  remarks.push_back(
      {.says = fmt::format("At the end, each running server has the same role, term, vote, log and "
                           "commit index in both runs. Go back to where the runs differ, and {}.",
                           advice)});
}

}  // namespace

std::vector<Remark> near_miss(const ScenarioRun& buggy, const NodeType* correct, const Bug& bug,
                              bool needs_violation) {
  constexpr std::uint64_t max_messages = 10'000;  // two recordings must fit in a browser's memory
  if (const std::uint64_t sent = buggy.stage().counts().messages_sent; sent > max_messages) {
    return {{.says = fmt::format("Its servers send {} messages. Shorten it to at most {}, and this "
                                 "check will show whether the bug makes a difference.",
                                 sent, max_messages)}};
  }
  // Only recorded steps have the servers' variables.
  const bool was_recording = std::exchange(record_steps, true);
  const RunPair runs(buggy.scenario(), correct, bug);
  record_steps = was_recording;
  const auto in_state = runs.first_in_state();
  const auto in_events = runs.first_in_events();
  if (!in_state && !in_events) {
    return {{.says = "The bug never made a difference: the servers do exactly the same in both "
                     "runs. Create a situation that triggers it. " +
                     bug.does}};
  }
  // Statements are in one vector, so their addresses are in the order of the run.
  const bool state_first = in_state && (!in_events || in_state->statement < in_events->statement);
  const FirstDifference& first = state_first ? *in_state : *in_events;
  std::vector<Remark> remarks;
  add_difference(remarks, "The bug first makes a difference at " + line_of(first) + ":",
                 first.what);
  if (!in_events) {
    remarks.push_back({.says = "But no server acts on that difference: both runs have the same "
                               "events. Make the server rely on its wrong state."});
    return remarks;
  }
  if (state_first) {
    add_difference(remarks, "The events first differ at " + line_of(*in_events) + ":",
                   in_events->what);
  }
  add_what_is_missing(remarks, runs, needs_violation);
  return remarks;
}

}  // namespace raft::tutor
