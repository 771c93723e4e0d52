#pragma once
/// @file
/// One replica's process and disk. It runs a ReplicaCore as net/replica_threads.cpp does, without
/// threads.

#include <chrono>
#include <cstdint>
#include <expected>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raft/replica/machine_runner.h"
#include "raft/replica/replica_core.h"
#include "raft/storage/simulated_disk.h"
#include "raft/testing/cluster.h"
#include "raft/testing/view_writer.h"

namespace raft::testing {

inline constexpr std::chrono::milliseconds tick_length{10};
inline constexpr std::uint64_t simulated_cluster_id = 1;

inline std::string address_of(net::ReplicaId id) { return "replica-" + std::to_string(id) + ":1"; }

/// Not thread-safe.
class SimulatedProcess {
 public:
  /// A replica above ClusterOptions::replicas joins.
  SimulatedProcess(net::ReplicaId id, const ClusterOptions& options, std::uint64_t seed);

  net::ReplicaId id() const { return id_; }
  /// Null while the process is down.
  net::ReplicaCore* core() { return run_ ? &run_->core : nullptr; }
  const net::StateMachine& machine() const;
  net::ReplicaStatus status() const;
  const std::vector<std::string>& log() const { return log_; }

  /// If it fails, status() has the reason.
  void start(MachineFactory upgrade);
  void crash(bool loses_power);
  /// `done` is called in a later tick, or when the process crashes.
  void submit(net::Request request, net::Callback done);
  /// Returns the outputs for the network, which the caller must remove. Null if it is down.
  net::ReplicaCore::Outputs* tick();

 private:
  // What a crash destroys.
  struct Run {
    std::unique_ptr<net::StateMachine> machine;
    net::MachineRunner runner;
    net::ReplicaCore core;
    net::MachineWork work = {};
    net::ViewWriter views = {};
  };
  struct Caller {
    bool is_read = false;
    net::Callback done = {};
  };

  net::ReplicaCore::Settings settings();
  std::expected<Run, std::string> recover();
  void submit_queued();

  net::ReplicaId id_;
  ClusterOptions options_;
  Random random_;
  storage::SimulatedDisk disk_;
  coordination::DirectoryRecords records_;
  std::optional<std::string> verdict_;
  std::optional<Run> run_;
  std::string why_down_ = "the replica has not started";
  std::vector<std::pair<net::Request, net::Callback>> queued_;
  std::map<std::uint64_t, Caller> callers_;
  std::uint64_t calls_ = 0;
  std::vector<std::string> log_;
};

}  // namespace raft::testing
