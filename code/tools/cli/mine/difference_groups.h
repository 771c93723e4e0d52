#pragma once
/// @file
/// A design that is not the book's differs in many steps, in the same way. This groups a run's
/// differences by their input and variable, and keeps the first step of each group.

#include <cstddef>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "tools/cli/console/reader_program.h"
#include "tools/cli/mine/agreeing_steps.h"
#include "tools/cli/mine/step_comparison.h"

namespace raft::mine {

/// A call in which the two programs differ, with what it takes to repeat it.
struct DifferingStep {
  ServerId server;
  VirtualTime at;
  std::size_t position;  ///< in the trace's steps; for an idle tick, where it would be
  std::size_t events_before;
  bool is_idle;       ///< a tick that the trace does not record
  std::string cause;  ///< such as "receives AppendEntries", without the sender
  ServerInput input;
  ServerCopy yours;  ///< before the call
  ServerCopy books;
  std::vector<Difference> differences;
  Timing timing;
  std::vector<Command> commands = {};   ///< those of a proposal, to which `input` only points
  std::size_t instance = server.value;  ///< a test can have several copies of one server
};

/// The first step of a group.
struct DifferenceGroup {
  std::shared_ptr<const DifferingStep> step;
  const Difference* difference;   ///< one of the step's
  Concern concern;                ///< lower than the difference's if the server was only late
  VirtualTime latest = step->at;  ///< of all its steps
};

/// Not thread-safe.
class DifferenceGroups {
 public:
  void add(const std::shared_ptr<const DifferingStep>& step, const ServerState& after);
  /// Call this after each of a server's steps, before add(), since it may have caught up.
  void observe(std::size_t instance, const Outcome& outcome, bool restarted);
  /// Call this for each of a server's ticks.
  void tick(std::size_t instance);
  /// Call this when a test discards a server, which then owes nothing.
  void discard(std::size_t instance);

  /// All groups, with the likeliest cause of the failure first.
  std::vector<DifferenceGroup> ranked(const FailedRun& run) const;
  /// The same for a test, which stops as soon as it sees the failure.
  std::vector<DifferenceGroup> ranked_for_test() const;

 private:
  // A difference that disappears if the server catches up in time.
  struct Delay {
    DifferenceGroup group;
    std::size_t term;
    RoleName role;
    unsigned ticks_left;
  };

  /// With the delays that the run has not settled, as no more serious than `limit`.
  std::vector<DifferenceGroup> with_open_delays(Concern limit) const;

  std::vector<DifferenceGroup> groups_;
  std::vector<Delay> delays_;
};

/// What a compared run or test has shown.
struct RunDifferences {
  DifferenceGroups groups = {};
  std::set<std::string> not_copied = {};  ///< the book's variables that the reader's server lacks
  AgreeingSteps agreeing = {};
};

}  // namespace raft::mine
