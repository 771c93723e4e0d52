#pragma once
/// @file
/// Finds the mistakes in a state machine that make its replicas differ. It runs three replicas
/// through random crashes, power failures, partitions, lost messages, snapshots, retries and
/// membership changes, and compares their results and their answers to queries at equal indexes.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "raft/core/random.h"
#include "raft/net/state_machine.h"
#include "raft/testing/cluster.h"

namespace raft::testing {

struct Recording;

/// Returns a command or a query. Draw it with `random.between(low, high)` and no other randomness,
/// so that a seed repeats its run. Use few keys, so that the commands affect each other.
using Generator = std::function<std::string(Random& random)>;

/// What a client does when the outcome of its command is unknown.
enum class Retry : std::uint8_t {
  with_request_id,     ///< It repeats the command with the same CallOptions::request_id.
  without_request_id,  ///< It repeats the command, so applying one twice must change nothing.
  never,               ///< It gives up.
};

/// The settings for fuzz(). `machine` and `command` are required.
struct FuzzOptions {
  MachineFactory machine = {};  ///< The program that the replicas start with.
  Generator command = {};       ///< Include invalid commands, and those of `upgraded_machine`.
  /// States are compared only through results and queries, so let these show all of the state.
  Generator query = {};
  /// Called after each command and restore. It returns what is wrong with the state, if anything.
  std::function<std::optional<std::string>(const net::StateMachine&)> invariant = {};
  /// If set, each run restarts the replicas with this program, one at a time.
  MachineFactory upgraded_machine = {};
  Retry retry = Retry::with_request_id;  ///< Choose what your clients do.
  std::uint64_t first_seed = 1;          ///< Each run has the next seed.
  std::uint64_t seeds = 100;             ///< The number of runs.
  std::size_t max_commands = 300;        ///< Each run has a random number up to this.
};

/// The first mistake that fuzz() has found.
struct Failure {
  /// What it takes to reproduce the mistake without a cluster.
  enum class Cause : std::uint8_t {
    clock,           ///< Applying the same commands a second later.
    nondeterminism,  ///< Applying them again: a random number, an address or a global variable.
    commands,        ///< The commands alone make the machine throw or violate the invariant.
    query,           ///< A query, which changes the state.
    leadership,      ///< StateMachine::leadership_changed(), which changes the state.
    snapshot,        ///< Taking a snapshot, which changes the state or throws.
    restore,         ///< Restoring a snapshot into a new machine, which loses something.
    restore_merges,  ///< Restoring into a machine that has a state, which keeps some of it.
    view,            ///< Applying commands before a SnapshotView runs, which changes its bytes.
    upgrade,         ///< Mixing the two programs under one version.
    retry,           ///< Applying a command twice.
    unexplained,     ///< None of these.
  };

  Cause cause = Cause::unexplained;        ///< The report explains it.
  std::uint64_t seed = 0;                  ///< Repeats the run, if the machine is deterministic.
  std::uint64_t index = 0;                 ///< The first entry at which the mistake showed.
  std::vector<std::string> commands = {};  ///< The few that are needed to reproduce it.
  std::string report = {};                 ///< All of this and more, in several lines.
  /// The run, for write_replay() in the library `raft::replay`.
  std::shared_ptr<const Recording> recording = {};
};

/// Prints the report.
inline std::ostream& operator<<(std::ostream& out, const Failure& failure) {
  return out << failure.report;
}

/// Returns nothing if all runs pass. It takes at least a second, because it also applies some
/// commands again after the real clock has advanced. Throws std::logic_error if an option is
/// missing.
[[nodiscard]] std::optional<Failure> fuzz(const FuzzOptions& options);

}  // namespace raft::testing
