#pragma once
/// @file
/// What all parts of a ReplicaCore share: its Raft server, its clock, its outputs, and its view of
/// the leader and of its connections.

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "raft/coordination/local_server.h"
#include "raft/coordination/slow_links.h"
#include "raft/node/raft.h"
#include "raft/replica/replica_core.h"
#include "raft/replica/replica_membership.h"
#include "raft/server/server_core.h"

namespace raft::net {

/// Also presents the replica to the code that it shares with `raftd` (code/raft/coordination/).
class LocalReplica final : public coordination::LocalServer {
 public:
  LocalReplica(ReplicaCore::Settings own_settings, ServerCore<Raft> started)
      : settings(std::move(own_settings)), server(std::move(started)) {}

  const ReplicaCore::Settings settings;
  ServerCore<Raft> server;
  CoreOutputs server_out;  ///< until the end of the turn
  ReplicaCore::Outputs out;
  std::uint64_t now = 0;  ///< in ticks
  MachineInfo machine;    ///< as of applied_index()
  coordination::SlowLinks links{settings.timing};

  const Raft& node() const { return server.node(); }
  ReplicaId id() const { return settings.log.owner.member; }
  LogIndex applied_index() const { return server.applied_index(); }
  /// The state machine has applied or restored the entries up to `last`.
  void applied(LogPosition last);
  const Configuration& committed_configuration() const;
  bool is_removed(ReplicaId replica) const;
  ReplicaId id_in(ServerId slot) const { return node().roster().holder(slot).value; }
  /// The other members, with one that is being added, and without one that has been removed.
  ServerSet current_peers() const;

  std::chrono::milliseconds duration_of(std::uint64_t ticks) const;
  /// The ticks until a deadline that is this far away, counting the one in progress.
  std::uint64_t ticks_for(std::uint32_t milliseconds) const;
  /// Call it at the start of each turn.
  void note_role();
  /// The tick at which this leader first took a turn in its term.
  std::uint64_t led_since() const { return led_since_; }

  void send(ReplicaId to, const auto& frame) { out.frames.emplace_back(to, encode(frame)); }
  void log(std::string line) { out.log.push_back(std::move(line)); }
  /// Stops for good, unless it has already. Logging is left to the caller.
  void stop(std::string reason);
  /// Logs the reason, and stops.
  void fail(std::string reason);
  const std::optional<std::string>& stopped() const { return stopped_; }

  /// Passes a message to the node, and notes what it shows about the leader.
  void step(ReplicaId sender, const Message& message);
  /// 0 if unknown.
  ReplicaId leader() const;
  bool can_reach_leader() const { return !leader_in_doubt_ && is_connected(leader()); }

  void connected(ReplicaId peer, std::uint32_t version) { versions_[peer] = version; }
  void disconnected(ReplicaId peer);
  /// Forgets the connections to all other peers.
  void keep_connections(const Routes& routes);
  bool is_connected(ReplicaId peer) const { return peer == id() || versions_.contains(peer); }
  /// Whether the peer is connected, in at least this version of the protocol.
  bool speaks(ReplicaId peer, std::uint32_t version) const;
  /// The version of the protocol for each connected peer.
  const std::map<ReplicaId, std::uint32_t>& connections() const { return versions_; }
  /// The peers, and not this replica.
  ServerSet connected_slots() const;

  ServerId slot() const override { return slot_of(id()); }
  const Timing& timing() const override { return settings.timing; }
  std::uint64_t ticks() const override { return now; }
  Term term() const override { return node().current_term; }
  Term applied_term() const override { return applied_term_; }
  bool leads() const override { return node().leads(); }
  bool knows_leader() const override { return leader() != 0; }
  LogIndex last_index() const override { return node().log.last_index(); }
  LogIndex commit_index() const override { return node().commit_index; }
  LogIndex match_index(ServerId follower) const override { return node().match_index(follower); }
  LogIndex durable_index() const override { return node().durable_index(); }
  void append_no_op() override { server.handle(AppendNoOp{}); }
  const Configuration& configuration() const override { return node().configuration(); }
  LogIndex configuration_index() const override { return node().configurations.back().index; }
  bool configuration_settled() const override;
  bool reconfigure(const Reconfigure& change) override;
  bool transferring() const override { return node().is_transferring(); }
  void transfer_leadership(ServerId to) override { server.handle(TransferLeadership{to}); }
  std::optional<ServerId> find_peer(ReplicaId replica) const override;
  std::uint64_t leader_link_busy_at() const override { return links.busy_at(leader_); }
  // Replicas have no frame for this. Only a leader probes, and its heartbeats get replies.
  void ping(std::uint64_t /*round*/) override {}

 private:
  Term applied_term_ = node().snapshot.last.term;
  Term led_term_;
  std::uint64_t led_since_ = 0;
  std::optional<std::string> stopped_;
  ReplicaId leader_ = 0;  // the sender that the node last took for the leader
  // The connection to it has failed since its last heartbeat, so it may have restarted.
  bool leader_in_doubt_ = false;
  std::map<ReplicaId, std::uint32_t> versions_;  // of the connected peers
};

}  // namespace raft::net
