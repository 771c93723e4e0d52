#pragma once
/// @file
/// The state of a ReplicaCore. It takes long to compile, so only replica_core.cpp,
/// replica_requests.cpp, replica_changes.cpp and replica_peers.cpp include it.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/coordination/change_queue.h"
#include "raft/coordination/duplicate_filter.h"
#include "raft/coordination/forwarding.h"
#include "raft/coordination/lagging_leader.h"
#include "raft/core/random.h"
#include "raft/node/raft.h"
#include "raft/replica/apply_pacer.h"
#include "raft/replica/commit_notices.h"
#include "raft/replica/graceful_stop.h"
#include "raft/replica/id_table.h"
#include "raft/replica/lagging_followers.h"
#include "raft/replica/machine_adapter.h"
#include "raft/replica/member_hosts.h"
#include "raft/replica/peer_addresses.h"
#include "raft/replica/pending_requests.h"
#include "raft/replica/replica_core.h"
#include "raft/replica/replica_membership.h"
#include "raft/server/old_server.h"

namespace raft::net {

/// Also presents the replica to the code that it shares with `raftd` (code/raft/coordination/).
class ReplicaCore::Impl final : public coordination::LocalServer {
 public:
  using RaftServer = OldServer<Raft, MachineAdapter, ApplyPacer>;

  // A response to an attempt from before a restart must not match a new one.
  Impl(Settings settings, RaftServer server)
      : settings_(std::move(settings)),
        server_(std::move(server)),
        attempts_(AttemptTag{stirred(settings_.log.salt)}.sequence() / 2) {
    server_.machine().defer_queries();
    server_.onlooker().configure(settings_.pacing, server_.node().log);
    reported_members_.receive(slot_of(self()), settings_.listed);
    is_expected_ = !has_unconfirmed_address();
    if (!is_expected_) out_.log.push_back(describe_unconfirmed_address());
    stop_if_refused();
  }

  ServerId slot() const override { return slot_of(self()); }
  const Timing& timing() const override { return settings_.timing; }
  std::uint64_t ticks() const override { return now_; }
  Term term() const override { return node().current_term; }
  Term applied_term() const override { return applied_term_; }
  bool leads() const override { return node().leads(); }
  bool knows_leader() const override { return leader() != 0; }
  LogIndex last_index() const override { return node().log.last_index(); }
  LogIndex commit_index() const override { return node().commit_index; }
  LogIndex match_index(ServerId follower) const override { return node().match_index(follower); }
  LogIndex durable_index() const override { return node().durable_index(); }
  void append_no_op() override { server_.handle(AppendNoOp{}); }
  const Configuration& configuration() const override { return node().configuration(); }
  LogIndex configuration_index() const override { return node().configurations.back().index; }
  bool configuration_settled() const override {
    return server_.executed() >= configuration_index() && !configuration().joint() &&
           !node().pending_change;
  }
  bool reconfigure(const Reconfigure& change) override {
    const LogIndex before = configuration_index();
    server_.handle(change);
    return node().pending_change || configuration_index() != before;
  }
  bool transferring() const override { return node().is_transferring(); }
  void transfer_leadership(ServerId to) override { server_.handle(TransferLeadership{to}); }
  std::optional<ServerId> find_peer(ReplicaId id) const override {
    const bool known = reachable_.contains(id) && node().roster().holder(slot_of(id)).value == id;
    return known ? std::optional(slot_of(id)) : std::nullopt;
  }
  // Replicas have no frame for this. Only a leader probes, and its heartbeats get replies.
  void ping(std::uint64_t /*round*/) override {}

 private:
  friend class ReplicaCore;
  class QueuedChange;

  // An attempt that has gone to the leader or into this replica's own node.
  struct InFlight {
    RequestId request = 0;
    ReplicaId receiver = 0;
    coordination::Attempt attempt = {};
    LogIndex commit_index = {};  // when it was sent
    std::size_t bytes = 0;       // that were copied into the log or into a frame
  };

  const Raft& node() const { return server_.node(); }
  const ApplyPacer& pacer() const { return server_.onlooker(); }
  ReplicaId self() const { return settings_.log.owner.member; }
  const Configuration& committed_configuration() const;
  ReplicaId leader() const;
  bool can_reach_leader() const { return !leader_in_doubt_ && reachable_.contains(leader()); }
  bool is_idle() const { return !is_expected_ || admission_.awaits_founders(); }
  ServerSet connected_slots() const;
  ServerSet voters_to_avoid() const;
  void transfer_if_behind();
  void run_server(RaftServer::Outputs& outputs);
  void send(std::vector<Message> messages);

  RequestId accept(Request request, std::optional<PendingRequests::Origin> origin);
  bool receive_raft(ReplicaId sender, std::string_view datagram);
  void receive_forwarded(ReplicaId sender, ForwardFrame frame);
  void receive_response(ReplicaId sender, const ResponseFrame& response);
  void advance();

  std::uint64_t room_for_commands() const;
  bool has_room_for_bytes() const;
  bool should_forward_read(const PendingRequests::Entry& entry) const;
  void start_attempts();
  void attempt(RequestId id);
  InFlight* find_attempt(std::uint64_t tag);
  RequestId end_attempt(std::uint64_t tag);
  void handle_reply(Reply& reply);
  void run_queries();
  void review_attempts();
  bool review(std::uint64_t sequence, InFlight& in_flight);

  void queue_change(std::uint64_t tag, const Request& request);
  bool compact_up_to(LogIndex index);
  bool is_early_acknowledgment(ReplicaId sender, const Message& message) const;
  bool new_replica_responds() const;
  std::string describe_catch_up(const Request& request) const;
  void settle_change();

  std::expected<void, std::string> admit(const Peer& peer);
  bool is_member_certificate(const std::vector<std::string>& names, const Peer& peer) const;
  Members known_members() const;
  void report_members(const Message& request);
  void stop_if_refused();
  bool is_removed(ReplicaId id) const;
  void note_contact(ReplicaId id);
  ServerSet slots_to_dial() const;
  Members requested_addresses() const;
  void update_peers();
  std::optional<std::string> stored_address() const;
  bool has_unconfirmed_address();
  bool confirms_address(const Request& request) const;
  std::string describe_unconfirmed_address() const;
  std::optional<std::string> reason_not_to_serve(const Request& request);

  void report_leader();
  void stop(std::string reason);

  Settings settings_;
  RaftServer server_;
  Outputs out_;
  PendingRequests pending_{0, out_};
  std::uint64_t now_ = 0;
  Term applied_term_;
  std::optional<std::string> stopped_;

  IdTable<InFlight> attempts_;  // by the sequence in their AttemptTag, which is the server's ticket
  std::uint64_t room_ = 0;      // for commands in the log, in this turn
  std::size_t bytes_in_flight_ = 0;  // of all attempts
  std::deque<RequestId> queries_;    // reads for which the state is recent enough
  bool review_due_ = false;
  Term led_term_;  // the latest one in which this run was the leader
  coordination::DuplicateFilter<> duplicates_;

  coordination::PeerProbe probe_{*this, 0};
  coordination::SuccessorSearch successor_{*this, probe_};
  coordination::ChangeQueue change_queue_{*this, probe_, successor_};
  coordination::LaggingLeader lagging_leader_{*this};
  LaggingFollowers lagging_followers_{settings_.timing.election_timeout_min, out_.log};
  bool reported_backlog_ = false;  // in this replica's latest BacklogNotice
  CommitNotices commit_notices_;
  std::uint64_t last_turn_ = 0;  // a tick
  GracefulStop graceful_stop_{*this, successor_};
  std::string stop_reason_;
  struct StartedChange {
    std::uint64_t tag = 0;
    LogIndex previous_configuration = {};
    ReplicaId member = 0;
    std::optional<std::uint64_t> replied_at = {};  // a tick
  };
  std::optional<StartedChange> change_;  // the latest one that this replica has started

  std::set<ReplicaId> reachable_ = {self()};
  std::set<ReplicaId> accepts_members_;  // the connected peers that know a MembersFrame
  coordination::Admission admission_{*this, node().log, member_of(self()), settings_.initial,
                                     settings_.admission};
  ReportedMembers reported_members_;
  std::map<RequestId, Request> additions_;  // the valid calls of add_member() that are pending
  bool address_confirmed_ = false;
  // At an unconfirmed address, a replica stays silent until its cluster connects to it or the
  // operator confirms the move. Its directory may be a copy, whose original is still running.
  bool is_expected_ = true;
  PeerAddresses addresses_;
  std::uint64_t dial_removed_until_ = 0;  // a tick
  ReplicaId leader_ = 0;                  // the sender that the node last took for the leader
  // The connection to it has failed since its last heartbeat, so it may have restarted.
  bool leader_in_doubt_ = false;
  ReplicaId reported_leader_ = 0;
};

}  // namespace raft::net
