#include "raft/net/peer_addresses.h"

#include <algorithm>
#include <cstddef>

#include "raft/net/replica_membership.h"

namespace raft::net {

void PeerAddresses::introduce(ReplicaId peer, std::string address) {
  constexpr std::size_t max_introductions = 2 * std::size_t{ServerId::highest};
  const auto found = std::ranges::find(introduced_, peer, &Introductions::value_type::first);
  if (found != introduced_.end()) {
    found->second = std::move(address);
    return;
  }
  if (introduced_.size() == max_introductions) introduced_.erase(introduced_.begin());
  introduced_.emplace_back(peer, std::move(address));
}

std::optional<Members> PeerAddresses::update(const Roster& latest, ServerSet slots,
                                             const Roster& committed) {
  if (last_.roster == latest && last_.slots == slots && last_.introduced == introduced_) {
    return std::nullopt;
  }
  last_ = {latest, slots, introduced_};
  Members peers = to_members(latest, slots);
  for (const auto& [id, address] : introduced_) {
    // A peer knows its own address better than a log that may be out of date.
    if (peers.contains(id) || id > committed.holder(slot_of(id)).value) peers[id] = address;
  }
  return peers;
}

}  // namespace raft::net
