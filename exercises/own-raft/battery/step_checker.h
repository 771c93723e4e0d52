#pragma once
/// @file
/// Checks each step of one server against the rules of obligations.h. The invariants say that a
/// cluster has gone wrong, often long after the cause. This finds the step that caused it.

#include <bitset>
#include <functional>
#include <optional>
#include <string>

#include "obligations.h"
#include "raft/membership/configuration.h"
#include "sim/simulation/input.h"
#include "step_history.h"
#include "stranger.h"

namespace raft {

/// One step of a server, as its host saw it.
struct ObservedStep {
  const Input* input;  ///< null for a read or a new snapshot
  const Figure2& before;
  const Configuration& members;  ///< in effect before the step
  LogIndex members_since;        ///< the index of their entry; 0 for the first configuration
  const Figure2& after;
  const Output& output;
  const Snapshot* snapshot = nullptr;  ///< the server's latest, not counting one that arrives
  std::optional<Ticket> read = {};     ///< the input, if it is a read
  bool uses_pre_vote = false;
};

/// A step that broke a rule: the state before it, its input, and a sentence on what it did.
struct StepFault {
  Obligation rule = {};
  ServerId server = {};
  std::string before = {};
  std::string input = {};
  std::string action = {};
};

/// While one exists, the readers' servers on its thread are checked, and it receives their faults.
/// The simulator makes hosts through a plain function pointer, so it can't be passed to them.
class FaultListener {
 public:
  explicit FaultListener(std::function<void(StepFault)> on_fault);
  ~FaultListener();
  FaultListener(const FaultListener&) = delete;
  FaultListener& operator=(const FaultListener&) = delete;

  /// The innermost listener of this thread, or null.
  static FaultListener* current();
  /// Passes on the first fault against each rule. `describe` is called only for those.
  void report(Obligation rule, const std::function<StepFault()>& describe);
  ClusterHistory& cluster() { return cluster_; }

 private:
  std::function<void(StepFault)> on_fault_;
  FaultListener* outer_;
  std::bitset<obligation_count> reported_;
  ClusterHistory cluster_;
};

/// Checks the state in which a server starts against its disk.
void check_start(const Setup& setup, const Saved& saved, const Figure2& state,
                 FaultListener& listener);

/// Checks a step, reports its faults and adds it to the history. O(1) for a tick that changes
/// nothing, and O(length of the log) for an AppendEntries with entries.
void check_step(const Setup& setup, const ObservedStep& step, StepHistory& history,
                FaultListener& listener);

/// One command of a session, as a server applied it.
struct ObservedCommand {
  const SessionCommand& request;
  const Figure2& state;
  const KeyValueStore& before;
  const KeyValueStore& after;
  const std::string& result;
};

/// Checks that each command takes effect once, and adds this one to the history.
void check_command(const Setup& setup, const ObservedCommand& command, StepHistory& history,
                   FaultListener& listener);

}  // namespace raft
