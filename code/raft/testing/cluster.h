#pragma once
/// @file
/// Runs real replicas of your state machine on a simulated clock, network and disk, one step at a
/// time. Equal seeds and calls give equal runs. For random runs, see testing/fuzz.h.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/move_only_function.h"
#include "raft/net/replica_types.h"
#include "raft/net/state_machine.h"

namespace raft::testing {

class Simulation;

/// Returns a state machine in its initial state. It is called at each start of a replica.
using MachineFactory = std::function<std::unique_ptr<net::StateMachine>()>;

/// The settings of a Cluster. Only `machine` is required.
struct ClusterOptions {
  MachineFactory machine = {};  ///< The program that the replicas start with.
  std::size_t replicas = 3;     ///< The founders get the IDs from 1 to this.
  std::uint64_t seed = 1;       ///< Chooses the timeouts and delays.
  /// As in ReplicaOptions, but so low that short tests have snapshots.
  std::uint64_t entries_per_snapshot = 10;
  /// As in ReplicaOptions.
  std::chrono::milliseconds request_id_lifetime = std::chrono::minutes(10);
  /// As in ReplicaOptions.
  std::uint64_t request_id_table_bytes = std::uint64_t{256} << 20;
};

/// One replica of a Cluster, which must outlive this handle. It has the calls of net::Replica, and
/// those that block let simulated time pass. A replica that is down rejects every request.
class SimulatedReplica {
 public:
  /// Runs while simulated time passes, so it must not block, or start or stop a replica.
  using Callback = MoveOnlyFunction<void(net::Result)>;

  /// The replica's ID.
  net::ReplicaId id() const { return id_; }

  /// See net::Replica::propose().
  net::Result propose(std::string command) const { return propose({}, std::move(command)); }
  /// See net::Replica::propose().
  net::Result propose(net::CallOptions options, std::string command) const;
  /// See net::Replica::propose().
  void propose(std::string command, Callback done) const;
  /// See net::Replica::propose().
  void propose(net::CallOptions options, std::string command, Callback done) const;
  /// See net::Replica::read().
  net::Result read(std::string query) const { return read({}, std::move(query)); }
  /// See net::Replica::read().
  net::Result read(const net::CallOptions& options, std::string query) const;
  /// See net::Replica::read().
  void read(std::string query, Callback done) const;
  /// See net::Replica::read().
  void read(const net::CallOptions& options, std::string query, Callback done) const;
  /// Adds a replica that Cluster::start_new_replica() has started.
  std::expected<void, net::Error> add_member(net::ReplicaId member) const;
  /// See net::Replica::remove_member().
  std::expected<void, net::Error> remove_member(net::ReplicaId member) const;
  /// See net::Replica::transfer_leadership().
  std::expected<void, net::Error> transfer_leadership(
      std::optional<net::ReplicaId> target = std::nullopt) const;
  /// If the replica is down, or could not start, this has only the reason in `stopped`.
  net::ReplicaStatus status() const;
  /// See net::Replica::stop().
  void stop() const;

  /// Kills the process. The outcome of its pending commands is unknown.
  void crash() const;
  /// The same, and the disk loses any part of what was not synced.
  void lose_power() const;
  /// Starts the replica from its disk with a new state machine, after stop() if it is running.
  /// @param upgrade  the program from now on; empty: the same one
  void restart(MachineFactory upgrade = {}) const;
  /// Its state machine, which may be behind the leader's. The replica must be running.
  const net::StateMachine& machine() const;
  /// The lines that it has logged in all of its starts.
  const std::vector<std::string>& log() const;

 private:
  friend class Cluster;
  SimulatedReplica(Simulation& simulation, net::ReplicaId id) : simulation_(&simulation), id_(id) {}

  Simulation* simulation_;
  net::ReplicaId id_;
};

/// Time passes in steps of 10 ms. The heartbeat interval is 30 ms, the election timeout 150 ms and
/// the request timeout 2 s. A message takes 10 or 20 ms, and a call of the state machine no time.
/// A wrong use, such as an unknown ID, throws std::logic_error. Not thread-safe.
class Cluster {
 public:
  /// Starts the founders, without waiting for a leader.
  explicit Cluster(const ClusterOptions& options);
  /// Drops the callbacks that are pending.
  ~Cluster();

  /// The replica with this ID.
  SimulatedReplica replica(net::ReplicaId id);
  /// Runs until a leader can commit, and returns it. Throws std::runtime_error after 10 s.
  SimulatedReplica leader();
  /// The same, but returns another running member.
  SimulatedReplica follower();
  /// Starts a replica with the next ID, which waits for SimulatedReplica::add_member().
  /// @param machine  its program; empty: that of ClusterOptions
  SimulatedReplica start_new_replica(MachineFactory machine = {});

  /// The simulated time since the start, for the commands that need one.
  std::chrono::milliseconds now() const;
  /// Lets simulated time pass.
  void run_for(std::chrono::milliseconds time);
  /// Runs until the condition holds, and returns false if it still does not after `limit`.
  bool run_until(const std::function<bool()>& condition,
                 std::chrono::milliseconds limit = std::chrono::seconds(10));

  /// Silently drops all messages between these replicas and the others, until heal().
  void partition(const std::vector<net::ReplicaId>& group);
  /// Ends the partition.
  void heal();
  /// From now on, this share of the messages is lost, from 0 to 100.
  void lose_messages(unsigned percent);

 private:
  std::unique_ptr<Simulation> simulation_;
};

}  // namespace raft::testing
