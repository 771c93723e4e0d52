// Which peers a ReplicaCore admits and dials, and when it may serve its callers.

#include <algorithm>
#include <utility>

#include "raft/replica/replica_admission.h"
#include "raft/replica/replica_core_impl.h"

namespace raft::net {

// ---- Admitting a peer

std::expected<void, std::string> ReplicaCore::Impl::admit(const Peer& peer) {
  if (peer.certificate_names && !is_member_certificate(*peer.certificate_names, peer)) {
    return std::unexpected(
        "the certificate names no member's host. A replica that joins or moves is accepted once "
        "add_member() has been called with its address");
  }
  const auto admitted = admission_.admit(member_of(peer.id), peer.announcement);
  stop_if_refused();
  if (!admitted) return std::unexpected(describe(admitted.error()));
  if (slot_of(peer.id) == slot()) return {};
  is_expected_ = true;
  note_contact(peer.id);
  addresses_.introduce(peer.id, peer.address);
  return {};
}

// The addresses do not come from the peer, because it could claim any that its certificate names.
bool ReplicaCore::Impl::is_member_certificate(const std::vector<std::string>& names,
                                              const Peer& peer) const {
  const Configuration& committed = committed_configuration();
  if (names_a_host(names, known_members())) return true;
  if (names_a_host(names, to_members(committed.roster, committed.voters))) return true;
  // Until a new replica has found itself in the log, it knows no member.
  if (!stored_address()) return names_a_host(names, {{peer.id, peer.address}});
  // Each announcement is checked again, also before the leader's address has reached our log.
  const bool may_lag = !knows_leader() || node().log.last().term < term();
  return may_lag && reported_members_.vouch_for(names, committed);
}

// Includes the replicas that are about to be added or moved.
Members ReplicaCore::Impl::known_members() const {
  Members members = requested_addresses();
  members.merge(to_members(node().roster(), node().peers.with(slot())));
  return without_removed(std::move(members), committed_configuration());
}

// A peer that asks for votes has no leader, perhaps because it rejects the leader's certificate.
void ReplicaCore::Impl::report_members(const Message& request) {
  const ReplicaId sender = request.from_member.value;
  const bool has_no_leader = request.is<RequestPreVote>() || request.is<RequestVote>();
  if (!has_no_leader || !accepts_members_.contains(sender)) return;
  out_.frames.emplace_back(sender, encode(MembersFrame{known_members()}));
}

void ReplicaCore::Impl::stop_if_refused() {
  const auto& refusal = admission_.refusal();
  if (refusal && !stopped_) stop(describe(*refusal, settings_.directory));
}

// ---- Dialing

bool ReplicaCore::Impl::is_removed(ReplicaId id) const {
  return coordination::was_removed(slot_of(id), {id}, committed_configuration());
}

void ReplicaCore::Impl::note_contact(ReplicaId id) {
  if (is_removed(id)) dial_removed_until_ = now_ + timing().election_timeout_max;
}

// A removed replica is dialed only while it shows signs of life, so that it learns of its removal.
ServerSet ReplicaCore::Impl::slots_to_dial() const {
  if (!is_expected_) return {};
  ServerSet slots = node().peers;
  if (now_ < dial_removed_until_) return slots;
  for (const ServerId peer : node().peers) {
    const ReplicaId id = node().roster().holder(peer).value;
    if (is_removed(id) && !reachable_.contains(id)) slots = slots.without(peer);
  }
  return slots;
}

Members ReplicaCore::Impl::requested_addresses() const {
  Members addresses;
  for (const auto& [id, request] : additions_) addresses[request.member] = request.bytes;
  return addresses;
}

void ReplicaCore::Impl::update_peers() {
  std::erase_if(additions_,
                [&](const auto& entry) { return pending_.find(entry.first) == nullptr; });
  // A leader appends a configuration only after the previous one has committed.
  const Roster& committed = node().previous_configuration().roster;
  out_.peers =
      addresses_.update(node().roster(), slots_to_dial(), committed, requested_addresses());
  if (!out_.peers) return;
  std::erase_if(reachable_,
                [&](ReplicaId id) { return id != self() && !out_.peers->contains(id); });
  std::erase_if(accepts_members_, [&](ReplicaId id) { return !out_.peers->contains(id); });
}

// ---- This replica's own address
// A directory of another cluster looks just like a replica that has moved. Only the operator can
// tell them apart, by calling add_member().

std::optional<std::string> ReplicaCore::Impl::stored_address() const {
  for (const Roster::Place& place : configuration().roster.places()) {
    if (place.member.value == self()) return place.about;
  }
  return std::nullopt;
}

// Once the address is confirmed, a change of it only prepares the next move.
bool ReplicaCore::Impl::has_unconfirmed_address() {
  if (address_confirmed_) return false;
  const auto stored = stored_address();
  address_confirmed_ = stored == settings_.address;
  return stored && !address_confirmed_;
}

bool ReplicaCore::Impl::confirms_address(const Request& request) const {
  return request.kind == Request::Kind::add_member && request.member == self() &&
         request.bytes == settings_.address;
}

std::string ReplicaCore::Impl::describe_unconfirmed_address() const {
  return settings_.directory + " belongs to a replica at " + stored_address().value_or("") +
         ", and this one is at " + settings_.address +
         ". If the directory is another cluster's, start this replica with its own. If the replica "
         "has moved, call add_member(" +
         std::to_string(self()) + ", \"" + settings_.address + "\")";
}

// A replica that has moved can still lead, and serve the requests that its peers forward.
std::optional<std::string> ReplicaCore::Impl::reason_not_to_serve(const Request& request) {
  if (admission_.awaits_founders()) return describe_missing_founders(admission_.missing_founders());
  if (has_unconfirmed_address() && !confirms_address(request)) {
    return describe_unconfirmed_address();
  }
  return std::nullopt;
}

}  // namespace raft::net
