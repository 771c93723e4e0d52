#include "checked_run.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "analysis/invariants/report.h"
#include "analysis/text/readable.h"
#include "sim/simulation/liveness_demand.h"
#include "step_text.h"

namespace raft {
namespace {

constexpr std::string_view level_prefix = "# Steps are checked against the rules up to level ";

// Wraps `text` after a label, with a hanging indent.
std::string labeled(const std::string& label, const std::string& text) {
  constexpr std::size_t width = 78;
  std::string lines;
  for (const std::string& line : wrapped(text, width - label.size())) {
    lines += (lines.empty() ? label : std::string(label.size(), ' ')) + line + "\n";
  }
  return lines;
}

// The last note before the failure says what the scenario is about.
std::string note_before_failure(const ScenarioRun& run) {
  std::string note;
  for (const Statement& statement : run.scenario().statements) {
    if (statement.line > run.failures().front().line) break;
    if (const auto* found = std::get_if<action::Note>(&statement.action)) note = found->text;
  }
  return note;
}

std::string server_states(const Stage& stage) {
  std::string text;
  for (const ServerId server : stage.servers()) {
    const StateSummary& state = stage.summary(server);
    const char* status = !stage.running(server) ? "(down) "
                         : stage.paused(server) ? "(paused) "
                                                : "";
    const View view = stage.view(server);
    std::string line = status;
    line += state_text(state.role, state.term_and_vote, state.last, state.commit_index);
    if (view.log) line += compaction_text(*view.log);
    if (!view.newcomers.empty()) line += ", catchingUp " + to_string(view.newcomers);
    text += labeled("  " + to_string(server) + "  ", line);
  }
  return text;
}

// Whether breaking the rule can lose, change or misreport committed data. The other strict rules
// concern the protocol, progress or disk space.
bool is_safety_rule(Obligation rule) {
  using enum Obligation;
  constexpr std::array rules = {reject_stale_term,     one_vote_per_term,
                                election_quorum,       election_restriction,
                                persist_term_and_vote, persist_log,
                                restore_term_and_vote, restore_log,
                                leader_appends,        request_matches_log,
                                consistency_check,     truncate_only_conflicts,
                                match_index,           follower_commit,
                                commit_quorum,         commit_current_term,
                                one_change_at_a_time,  compaction_keeps_entries,
                                persist_snapshot,      snapshot_match_index,
                                keep_matching_entries, apply_once,
                                read_quorum,           read_index,
                                read_after_commit};
  return std::ranges::count(rules, rule) > 0;
}

bool expects_linearizable(const Scenario& scenario, std::size_t line) {
  return std::ranges::any_of(scenario.statements, [&](const Statement& statement) {
    return statement.line == line && statement.text.starts_with("expect linearizable");
  });
}

}  // namespace

CheckedRun::CheckedRun(Scenario scenario, const ScenarioOverrides& overrides, unsigned level)
    : run_(std::move(scenario), overrides) {
  std::size_t line = 0;
  const FaultListener listener([&](StepFault fault) {
    const bool required = obligation_text(fault.rule).level <= level;
    const bool strict = is_strict(fault.rule);
    // Earlier levels pass without pre-vote, so skipping one never explains their failure.
    if (!required && fault.rule == Obligation::pre_vote_quorum) return;
    TimedFault timed{std::move(fault), run_.stage().now(), line};
    if (fault_) return;
    skipped_no_op_ |= timed.fault.rule == Obligation::no_op && run_.failures().empty();
    if (required && strict) {
      fault_ = std::move(timed);
    } else if ((required || strict) && run_.failures().empty()) {
      suspects_.push_back(std::move(timed));
    }
  });
  while (const Statement* statement = run_.upcoming()) {
    line = statement->line;
    run_.next();
    if (servers_.empty() && !run_.failures().empty()) servers_ = server_states(run_.stage());
  }
}

// A rule of a later level can explain a failure too, if the reader has started on it early.
const CheckedRun::TimedFault* CheckedRun::possible_cause() const {
  if (!failed() || undecided()) return nullptr;
  const bool unsafe = fault_ || run_.stage().violation();
  // After an ignored election, the scenario talks to a leader that was never elected.
  const bool election_ignored = std::ranges::any_of(suspects_, [](const TimedFault& suspect) {
    return suspect.fault.rule == Obligation::forced_election;
  });
  const auto explains = [&](Obligation rule) {
    if (election_ignored && rule != Obligation::forced_election &&
        (rule == Obligation::no_op || is_convention(rule))) {
      return false;
    }
    if (rule == Obligation::persist_term_and_vote || rule == Obligation::persist_log) {
      return !fault_ && run_.stage().counts().crashes > 0;
    }
    if (rule == Obligation::stale_round && fault_) {
      return fault_->fault.rule == Obligation::read_quorum;
    }
    return is_strict(rule) || !unsafe;
  };
  // Most scenarios tolerate a server that ignores a convention, so any other suspect comes first.
  const TimedFault* convention = nullptr;
  for (const TimedFault& suspect : suspects_) {
    if (!explains(suspect.fault.rule)) continue;
    if (!is_convention(suspect.fault.rule)) return &suspect;
    if (!convention) convention = &suspect;
  }
  return convention;
}

std::string CheckedRun::describe(const char* opening, const TimedFault& timed) {
  const StepFault& fault = timed.fault;
  const ObligationText& rule = obligation_text(fault.rule);
  const auto milliseconds = std::chrono::duration_cast<std::chrono::milliseconds>(timed.at);
  return opening + to_string(fault.server) + " broke the rule \"" + rule.name + "\"\n\n" +
         labeled("  When:    ", "at " + std::to_string(milliseconds.count()) + " ms, in line " +
                                    std::to_string(timed.line) + " of the scenario") +
         labeled("  Before:  ", fault.before) + labeled("  Input:   ", fault.input) +
         labeled("  Action:  ", fault.action) + labeled("  Rule:    ", rule.statement) +
         labeled("  See:     ",
                 "chapter " + std::to_string(rule.chapter) + ", \"" + rule.section + "\"");
}

std::string CheckedRun::step_report() const {
  std::string text = fault_ ? describe("A step of ", *fault_) : "";
  if (const TimedFault* cause = possible_cause()) {
    text += (fault_ ? "\n" : "") + describe("Possible cause: ", *cause);
  }
  return text;
}

std::string CheckedRun::safety_violation() const {
  // If servers misreport their state, the invariants prove nothing.
  if (fault_ && fault_->fault.rule == Obligation::report_state) return "";
  const auto& violation = run_.stage().violation();
  if (violation && !find_liveness_demand(violation->invariant)) return violation->invariant;
  if (fault_ && is_safety_rule(fault_->fault.rule)) return obligation_text(fault_->fault.rule).name;
  // Among several failures, this one could be a search that reached its limit.
  if (run_.failures().size() != 1 || run_.undecided()) return "";
  const std::size_t line = run_.failures().front().line;
  return expects_linearizable(run_.scenario(), line) ? "Linearizability" : "";
}

FailureCause CheckedRun::cause() const {
  FailureCause found{.safety_violation = safety_violation()};
  for (const ServerId server : run_.stage().servers()) {
    found.has_entries |= run_.stage().summary(server).last.index > LogIndex{};
  }
  const TimedFault* suspect = possible_cause();
  if (faulty() || undecided() || !found.safety_violation.empty()) return found;
  if (!suspect && !skipped_no_op_) return found;
  const Obligation rule = suspect ? suspect->fault.rule : Obligation::no_op;
  if (rule == Obligation::no_op || is_convention(rule)) {
    found.convention = obligation_text(rule).name;
  }
  return found;
}

std::string CheckedRun::symptom_report() const {
  const Stage& stage = run_.stage();
  if (stage.violation()) {
    return violation_report(*stage.violation(),
                            {.run = stage.setup().title, .seed = stage.setup().seed});
  }
  const Diagnostic& failure = run_.failures().front();
  std::string text;
  // The note describes the run that the scenario intended, but a missed convention changes it.
  const TimedFault* cause = possible_cause();
  const bool derailed = cause && is_convention(cause->fault.rule);
  if (const std::string note = note_before_failure(run_); !note.empty() && !derailed) {
    text += labeled("  ", note) + "\n";
  }
  const bool found = failure.hint.starts_with("found: ");
  text += labeled("  ", failure.message + (found ? "; " + failure.hint : ""));
  text += "  (" + failure.file + ", line " + std::to_string(failure.line) + ")\n";
  return faulty() ? text : text + "\nThe servers at that point:\n" + servers_;
}

std::string CheckedRun::report() const {
  const std::string title = run_.stage().setup().title + "\n\n";
  const std::string step = step_report();
  if (faulty()) {
    if (run_.failures().empty() || run_.undecided()) return title + step;
    return title + step + "\nThe run also failed this check:\n\n" + symptom_report();
  }
  if (run_.stage().violation()) return symptom_report() + (step.empty() ? "" : "\n" + step);
  if (const TimedFault* cause = possible_cause(); cause && is_convention(cause->fault.rule)) {
    return title + step + "\nThe run then failed this check:\n\n" + symptom_report();
  }
  return title + symptom_report() + (step.empty() ? "" : "\n" + step);
}

std::string level_comment(unsigned level) {
  return std::string(level_prefix) + std::to_string(level) + ".";
}

unsigned level_in(std::string_view scenario_text) {
  unsigned level = all_rules_level;
  const std::size_t at = scenario_text.find(level_prefix);
  if (at == std::string_view::npos) return level;
  const std::string_view rest = scenario_text.substr(at + level_prefix.size());
  std::from_chars(rest.data(), rest.data() + rest.size(), level);
  return level;
}

}  // namespace raft
