#include "raft/testing/report.h"

#include <set>

namespace raft::testing {
namespace {

const char* explain(Failure::Cause cause) {
  using enum Failure::Cause;
  switch (cause) {
    case clock:
      return "The same commands give another result a second later, so the machine reads a clock. "
             "Put the time into the command.";
    case nondeterminism:
      return "Two new machines give different results for the same commands. Look for a random "
             "number, a clock, a global or uninitialized variable, or an order that depends on "
             "addresses, as in a container of pointers.";
    case commands:
      return "These commands are enough, without any fault. If a command is invalid, report that "
             "in its result, because an exception stops every replica.";
    case query:
      return "query() changes the state, and replicas get different queries. Make that change in "
             "a command.";
    case leadership:
      return "leadership_changed() affects the state or its results, and only one replica leads. "
             "Let the leader propose a command instead.";
    case snapshot:
      return "Taking a snapshot changes the state, or fails. Replicas take theirs at different "
             "entries.";
    case restore:
      return "A restored machine differs from the one that took the snapshot. Look for a field "
             "that is missing from the snapshot or is read back wrongly, an index or cache that "
             "restore() does not rebuild, or a loop over an unordered container.";
    case restore_merges:
      return "restore() keeps part of the earlier state. A replica that has fallen behind restores "
             "into its running machine, so clear everything first.";
    case view:
      return "The view from snapshot_view() sees later commands. It runs while apply() continues, "
             "so it must share only data that no longer changes.";
    case upgrade:
      return "The two programs differ while the same version is in effect. Raise "
             "machine_version(), and keep the old commands, results and snapshot format until "
             "context().version has the new value.";
    case retry:
      return "A client repeated a command whose outcome was unknown, and it took effect twice. "
             "Propose it with a request ID, and choose Retry::with_request_id.";
    case unexplained:
      break;
  }
  return "It was not reproduced without a cluster. Look for behavior that is rarely "
         "nondeterministic, or that needs a combination of the events above.";
}

// Describes the steps of an experiment in order.
class Narrator {
 public:
  explicit Narrator(const Experiment& experiment) : is_old_(experiment.starts_old) {}

  std::string describe(const Step& step) {
    switch (step.kind) {
      case Step::Kind::apply:
        return describe(step.command);
      case Step::Kind::query:
        return "query(" + quote(step.command.bytes) + ")";
      case Step::Kind::lead:
        return "leadership_changed(true)";
      case Step::Kind::follow:
        return "leadership_changed(false)";
      case Step::Kind::snapshot:
        return "snapshot()";
      case Step::Kind::fall_behind:
        return "(a second machine applies the commands up to here, and falls behind)";
      case Step::Kind::take_view:
        has_view_ = true;
        return "snapshot_view()";
      case Step::Kind::restore:
        if (!has_view_) return "snapshot(), and restore() on a second machine, which takes over";
        return "the view runs, and a second machine restores it, catches up and takes over";
      case Step::Kind::change_program:
        break;
    }
    is_old_ = !is_old_;
    return std::string("snapshot(), and restore() on the ") + (is_old_ ? "old" : "upgraded") +
           " program, which takes over";
  }

 private:
  std::string describe(const LoggedCommand& command) {
    const auto [index, term, version] = command.context;
    std::string text = "apply(" + quote(command.bytes) + ") with index " + std::to_string(index) +
                       ", term " + std::to_string(term);
    if (version != 0) text += ", version " + std::to_string(version);
    return calls_.insert(command.call).second ? text : text + " (its client has repeated it)";
  }

  bool is_old_;
  bool has_view_ = false;
  std::set<std::uint64_t> calls_;
};

std::string describe(const Experiment& experiment, const Difference& difference) {
  std::string text = experiment.starts_old ? "To reproduce it, call this on the old program:\n"
                                           : "To reproduce it, call this on a new machine:\n";
  Narrator narrator(experiment);
  for (const Step& step : experiment.steps) text += "  " + narrator.describe(step) + "\n";
  return text + "Then " + difference.text + ".\n";
}

}  // namespace

std::string write_report(std::uint64_t seed, const Symptom& symptom, const Diagnosis& diagnosis) {
  std::string text = symptom.headline;
  if (symptom.index != 0) text += " at entry " + std::to_string(symptom.index);
  text += ", with seed " + std::to_string(seed) + ".\n";
  for (const std::string& fact : symptom.facts) text += "  " + fact + "\n";
  text += explain(diagnosis.cause) + std::string("\n");
  if (diagnosis.cause == Failure::Cause::unexplained) return text;
  return text + describe(diagnosis.experiment, diagnosis.difference);
}

}  // namespace raft::testing
