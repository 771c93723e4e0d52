#pragma once
/// @file
/// Runs the library's ReplicaCore on simulated machines, as net/replica_threads.cpp does on real
/// ones. The state machine works beside the core, and its calls take simulated time.

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/replica/machine_runner.h"
#include "raft/replica/replica_core.h"
#include "raft/testing/view_writer.h"
#include "sim/member_sim/environment.h"

namespace raft::replica_sim {

using member_sim::Guarantee;
using member_sim::Machine;
using member_sim::Millis;

/// The founders' cluster. A recovery starts another on the same network.
inline constexpr std::uint64_t first_cluster = 1;

struct Replica : Machine {
  using Callback = std::function<void(const net::Result&)>;

  std::uint64_t cluster = first_cluster;
  Configuration initial = {};
  net::Members listed = {};  ///< its option `members`, from its next start
  std::unique_ptr<net::StateMachine> state = {};
  std::optional<net::MachineRunner> runner = {};
  std::optional<net::ReplicaCore> core = {};
  net::MachineWork work = {};
  net::ViewWriter views = {};
  std::vector<std::pair<net::Request, Callback>> unsubmitted = {};  ///< during a pause
  std::map<std::uint64_t, Callback> callbacks = {};                 ///< by call
  std::uint32_t version = coordination::starts_version;  ///< of the protocol, as peers see it
  bool blocks = false;  ///< whether its callers use the blocking methods
  std::map<net::ReplicaId, std::uint64_t> dialed = {};  ///< the peer's incarnation, or 0
  std::uint64_t membership_timeout = 0;                 ///< in ticks, from its next start
  std::vector<std::string> logged = {};

  Millis max_call_time{0};  ///< each apply() and query() takes from half of this to all of it
  Millis query_time{0};     ///< what query() takes in addition
  Millis snapshot_time{0};
  Millis restore_time{0};  ///< except at its start
  Millis batch_time{0};    ///< of the calls so far in the batch that is running
  Millis longest_batch{0};
  int snapshots = 0;
  int restores = 0;

  bool leads() const { return core && core->status().leader == id; }
  net::Members members() const { return core ? core->status().members : net::Members{}; }
};

/// The state machine is a KeyValueStore. A command is a unique word, a space and a command of the
/// store, and a query is a key. The run fails if replicas apply different commands, or one twice.
class SimulatedReplicas final : public member_sim::Environment {
 public:
  /// The replicas start with `max_call_time`, and with `pacing` but for its clock.
  SimulatedReplicas(const member_sim::ClusterSettings& settings, member_sim::Report& report,
                    Millis max_call_time = {}, net::Pacing pacing = {});

  /// Called after each turn of a replica, with its members before that turn.
  std::function<void(Replica&, const net::Members& before)> turn_ended;
  /// Whether each connection has a certificate, which names the host of its dialer.
  bool authenticates = false;

  /// Starts a replica that waits to be added.
  Replica& join(net::ReplicaId id, std::uint64_t cluster = first_cluster) {
    return create(id, cluster, {});
  }
  /// Null if it has never run.
  Replica* find(net::ReplicaId id);
  Replica* leader() override;
  /// The replica must be running. If it crashes, `done` gets an unknown outcome.
  void submit(Replica& replica, net::Request request, Replica::Callback done);
  /// The commands that any replica of the cluster has applied, in order.
  const std::vector<std::string>& log(std::uint64_t cluster = first_cluster) {
    return applied_[cluster].in_order;
  }
  /// How many of Raft's frames have reached a replica of another cluster.
  std::uint64_t foreign_frames() const { return foreign_frames_; }

  /// Once every peer that a member knows has left, it can accept no certificate. This applies the
  /// manual's remedy: it restarts such a member with the current members in its options.
  void update_stale_options();

  void shut_down(Machine& machine) override;

 private:
  class Store;
  struct Applied {
    std::vector<std::string> in_order;
    std::set<std::string> all;
  };

  static Replica& replica_of(Machine& machine) { return static_cast<Replica&>(machine); }
  Replica& create(net::ReplicaId id, std::uint64_t cluster, Configuration initial);
  bool boot(Machine& machine) override;
  void kill(Machine& machine) override;
  void tick(Machine& machine) override;
  void disk_completed(Machine& machine, const storage::DiskCompletion& completion) override;
  void take_turn(Machine& machine) override;
  coordination::Announcement announcement_for(Machine& from, const Machine& to) override;
  std::expected<void, std::string> check_peer(Machine& from, const member_sim::Handshake& sent,
                                              Machine& to) override;
  void rejected_by(Machine& machine, const Machine& peer, const std::string& reason) override;
  void receiving(Machine& machine, const Machine& from) override {
    replica_of(machine).core->receiving(from.id);
  }
  void sending(Machine& machine, const Machine& to) override {
    replica_of(machine).core->sending(to.id);
  }
  void finish_call(Replica& replica, std::uint64_t call, const net::Result& result);
  void run_work(Replica& replica);
  void wait(Replica& replica, Millis delay, const std::function<void()>& then);
  void end_turn(Replica& replica, net::ReplicaCore::Outputs out);
  void update_connections(Replica& replica);
  void send(Replica& from, net::ReplicaId to_id, const std::string& frame);
  void receive_foreign(const Replica& from, Replica& to, const std::string& frame);
  void check_applied(std::uint64_t cluster, std::size_t position, std::string_view command);

  Millis max_call_time_;
  net::Pacing pacing_;
  std::deque<Replica> replicas_;
  std::map<net::ReplicaId, net::Members> members_;  // of each replica, after its last turn
  std::map<std::uint64_t, Applied> applied_;        // in each cluster
  std::uint64_t calls_ = 0;
  std::uint64_t foreign_frames_ = 0;
};

}  // namespace raft::replica_sim
