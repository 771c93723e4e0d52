#pragma once
/// @file
/// The clock and the network of a test cluster, and the processes on them.

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "raft/testing/cluster.h"
#include "raft/testing/recording.h"
#include "raft/testing/simulated_process.h"

namespace raft::testing {

/// Not thread-safe.
class Simulation {
 public:
  /// Starts no process. `recording` may be null, and must otherwise outlive this object.
  explicit Simulation(const ClusterOptions& options, Recording* recording = nullptr);

  /// These replicas connect as release 0.9 does, so they send and get no newer frames.
  std::set<net::ReplicaId> old_releases;

  net::ReplicaId size() const { return processes_.size(); }
  SimulatedProcess& process(net::ReplicaId id);
  net::ReplicaId add_process();
  /// The replica that a majority follows, and that has committed an entry in its term, or 0.
  net::ReplicaId leader();

  /// The process must be down.
  void start(net::ReplicaId id, MachineFactory upgrade = {});
  void stop(net::ReplicaId id);
  void crash(net::ReplicaId id, bool loses_power);
  /// An empty group heals the partition.
  void partition(const std::vector<net::ReplicaId>& group);
  void lose_messages(unsigned percent) { loss_percent_ = percent; }

  std::chrono::milliseconds now() const { return now_; }
  void tick();
  bool run_until(const std::function<bool()>& condition, std::chrono::milliseconds limit);
  /// Submits the request, and runs until it has a result.
  net::Result call(net::ReplicaId id, net::Request request);

 private:
  // A replica's connection to a peer.
  struct Link {
    bool connected = false;
    bool announced = false;  // the peer has the replica's latest announcement
  };
  struct Packet {
    net::ReplicaId from = 0;
    net::ReplicaId to = 0;
    std::string frame = {};
    std::uint64_t number = 0;  // in the recording, or 0
  };

  void check_between_ticks() const;
  net::ReplicaCore* core_of(net::ReplicaId id);
  bool can_reach(net::ReplicaId from, net::ReplicaId to) const;
  void update_links(net::ReplicaId id, net::ReplicaCore::Outputs& out);
  void send(net::ReplicaId from, net::ReplicaCore::Frames& frames);
  void deliver(const Packet& packet);
  void record(net::ReplicaId id, Recording::What what);
  void record_node(net::ReplicaId id);

  ClusterOptions options_;
  Recording* recording_;
  Random random_;
  std::deque<SimulatedProcess> processes_;
  std::map<net::ReplicaId, std::map<net::ReplicaId, Link>> links_;  // from, to
  std::multimap<std::chrono::milliseconds, Packet> packets_;        // by the time of arrival
  std::set<net::ReplicaId> partitioned_;
  unsigned loss_percent_ = 0;
  std::chrono::milliseconds now_{0};
  bool in_tick_ = false;
};

}  // namespace raft::testing
