#include "raft/replica/peers.h"

#include <utility>

#include "raft/replica/replica_admission.h"

namespace raft::net {

Peers::Peers(LocalReplica& replica, PendingRequests& pending)
    : replica_(replica),
      pending_(pending),
      admission_(replica, replica.node().log, member_of(replica.id()), replica.settings.initial,
                 replica.settings.admission) {
  reported_members_.receive(replica.slot(), replica.settings.listed);
  is_expected_ = !has_unconfirmed_address();
  if (!is_expected_) replica.log(describe_unconfirmed_address());
  stop_if_refused();
}

// ---- Admitting a peer

std::expected<void, std::string> Peers::admit(const Peer& peer) {
  if (peer.certificate_names && !is_member_certificate(*peer.certificate_names, peer)) {
    return std::unexpected(
        "the certificate names no member's host. A replica that joins or moves is accepted once "
        "add_member() has been called with its address");
  }
  const auto admitted = admission_.admit(member_of(peer.id), peer.announcement);
  stop_if_refused();
  if (!admitted) return std::unexpected(describe(admitted.error()));
  if (slot_of(peer.id) == replica_.slot()) return {};
  is_expected_ = true;
  note_contact(peer.id);
  addresses_.introduce(peer.id, peer.address);
  return {};
}

// The addresses do not come from the peer, because it could claim any that its certificate names.
bool Peers::is_member_certificate(const std::vector<std::string>& names, const Peer& peer) const {
  const Configuration& committed = replica_.committed_configuration();
  if (names_a_host(names, known_members())) return true;
  if (names_a_host(names, to_members(committed.roster, committed.voters))) return true;
  // Until a new replica has found itself in the log, it knows no member.
  if (!stored_address()) return names_a_host(names, {{peer.id, peer.address}});
  // Each announcement is checked again, also before the leader's address has reached our log.
  const bool may_lag =
      !replica_.knows_leader() || replica_.node().log.last().term < replica_.term();
  return may_lag && reported_members_.vouch_for(names, committed);
}

// Includes the replicas that are about to be added or moved.
Members Peers::known_members() const {
  Members members = requested_addresses();
  members.merge(to_members(replica_.node().roster(), replica_.node().peers.with(replica_.slot())));
  return without_removed(std::move(members), replica_.committed_configuration());
}

bool Peers::may_receive(const Message& message) {
  if (!admission_.may_receive(message)) return false;
  // A peer that asks for votes has no leader, perhaps because it rejects the leader's certificate.
  const ReplicaId sender = message.from_member.value;
  const bool has_no_leader = message.is<RequestPreVote>() || message.is<RequestVote>();
  if (has_no_leader && replica_.speaks(sender, extended_protocol)) {
    replica_.send(sender, MembersFrame{known_members()});
  }
  return true;
}

void Peers::receive(ReplicaId sender, MembersFrame report) {
  reported_members_.receive(slot_of(sender), std::move(report.members));
}

void Peers::disconnected(ReplicaId peer, std::string_view reason) {
  replica_.disconnected(peer);
  if (const auto kind = parse_rejection(reason)) admission_.rejected_by(peer, *kind);
  stop_if_refused();
}

void Peers::tick() {
  if (!admission_.should_report_founders()) return;
  replica_.log(describe_missing_founders(admission_.missing_founders()));
}

void Peers::stop_if_refused() {
  const auto& refusal = admission_.refusal();
  if (refusal) replica_.fail(describe(*refusal, replica_.settings.directory));
}

// ---- Dialing

void Peers::note_contact(ReplicaId id) {
  if (replica_.is_removed(id))
    dial_removed_until_ = replica_.now + replica_.timing().election_timeout_max;
}

// A removed replica is dialed only while it shows signs of life, so that it learns of its removal.
ServerSet Peers::slots_to_dial() const {
  if (!is_expected_) return {};
  ServerSet slots = replica_.node().peers;
  if (replica_.now < dial_removed_until_) return slots;
  for (const ServerId peer : replica_.node().peers) {
    const ReplicaId id = replica_.node().roster().holder(peer).value;
    if (replica_.is_removed(id) && !replica_.is_connected(id)) slots = slots.without(peer);
  }
  return slots;
}

// The cluster may need a moved replica's vote before it can commit the new address.
void Peers::note_change(RequestId id) {
  const PendingRequest* const change = pending_.find(id);
  if (change == nullptr || change->request.kind != Request::Kind::add_member) return;
  if (!plan_change(replica_.configuration(), change->request)) return;
  is_expected_ = is_expected_ || confirms_address(change->request);
  pending_.note_addition(id);
}

Members Peers::requested_addresses() const {
  Members addresses;
  for (const auto& [key, request] : pending_.additions()) addresses[request.member] = request.bytes;
  return addresses;
}

void Peers::update_routes() {
  if (const auto error = admission_.take_error()) {
    replica_.log("cannot vote or replicate until this start is recorded: " + *error);
  }
  // A leader appends a configuration only after the previous one has committed.
  const Roster& committed = replica_.node().previous_configuration().roster;
  auto routes = addresses_.update(replica_.node().roster(), slots_to_dial(), committed,
                                  requested_addresses());
  if (!routes) return;
  replica_.keep_connections(*routes);
  replica_.out.peers = std::move(routes);
}

// ---- This replica's own address
// A directory of another cluster looks just like a replica that has moved. Only the operator can
// tell them apart, by calling add_member().

std::optional<std::string> Peers::stored_address() const {
  for (const Roster::Place& place : replica_.configuration().roster.places()) {
    if (place.member.value == replica_.id()) return place.about;
  }
  return std::nullopt;
}

// Once the address is confirmed, a change of it only prepares the next move.
bool Peers::has_unconfirmed_address() {
  if (address_confirmed_) return false;
  const auto stored = stored_address();
  address_confirmed_ = stored == replica_.settings.address;
  return stored && !address_confirmed_;
}

bool Peers::confirms_address(const Request& request) const {
  return request.kind == Request::Kind::add_member && request.member == replica_.id() &&
         request.bytes == replica_.settings.address;
}

std::string Peers::describe_unconfirmed_address() const {
  return replica_.settings.directory + " belongs to a replica at " + stored_address().value_or("") +
         ", and this one is at " + replica_.settings.address +
         ". If the directory is another cluster's, start this replica with its own. If the replica "
         "has moved, call add_member(" +
         std::to_string(replica_.id()) + ", \"" + replica_.settings.address + "\")";
}

// A replica that has moved can still lead, and serve the requests that its peers forward.
std::optional<std::string> Peers::reason_not_to_serve(const Request& request) {
  if (admission_.awaits_founders()) return describe_missing_founders(admission_.missing_founders());
  if (has_unconfirmed_address() && !confirms_address(request)) {
    return describe_unconfirmed_address();
  }
  return std::nullopt;
}

}  // namespace raft::net
