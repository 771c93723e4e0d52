#pragma once
/// @file
/// Decides which peers a replica admits and dials, and whether it has a place among them yet.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/coordination/admission.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/member_hosts.h"
#include "raft/replica/peer_addresses.h"
#include "raft/replica/pending_requests.h"

namespace raft::net {

/// Not thread-safe.
class Peers {
 public:
  using Peer = ReplicaCore::Peer;

  Peers(LocalReplica& replica, PendingRequests& pending);

  /// See the methods of ReplicaCore.
  std::expected<void, std::string> admit(const Peer& peer);
  void disconnected(ReplicaId peer, std::string_view reason);
  coordination::Admission& admission() { return admission_; }

  /// A frame has arrived from that peer.
  void note_contact(ReplicaId id);
  /// Whether the node may see this message.
  bool may_receive(const Message& message);
  void receive(ReplicaId sender, MembersFrame report);
  /// A request for a membership change has been accepted.
  void note_change(RequestId id);
  void tick();
  /// Call it at the end of each turn. It outputs the routes, if they have changed.
  void update_routes();

  /// Whether the node must get no ticks, so that it starts no election.
  bool is_idle() const { return !is_expected_ || admission_.awaits_founders(); }
  std::optional<std::string> reason_not_to_serve(const Request& request);

 private:
  bool is_member_certificate(const std::vector<std::string>& names, const Peer& peer) const;
  Members known_members() const;
  void stop_if_refused();
  ServerSet slots_to_dial() const;
  Members requested_addresses() const;
  std::optional<std::string> stored_address() const;
  bool has_unconfirmed_address();
  bool confirms_address(const Request& request) const;
  std::string describe_unconfirmed_address() const;

  LocalReplica& replica_;
  PendingRequests& pending_;
  coordination::Admission admission_;
  ReportedMembers reported_members_;
  PeerAddresses addresses_;
  std::uint64_t dial_removed_until_ = 0;  // a tick
  bool address_confirmed_ = false;
  // At an unconfirmed address, a replica stays silent until its cluster connects to it or the
  // operator confirms the move. Its directory may be a copy, whose original is still running.
  bool is_expected_ = true;
};

}  // namespace raft::net
