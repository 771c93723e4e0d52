#include "raft/replica/peer_addresses.h"

#include <algorithm>
#include <cstddef>

#include "raft/replica/replica_membership.h"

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

std::optional<Routes> PeerAddresses::update(const Roster& latest, ServerSet slots,
                                            const Roster& committed, const Members& requested) {
  if (last_.roster == latest && last_.slots == slots && last_.introduced == introduced_ &&
      last_.requested == requested) {
    return std::nullopt;
  }
  last_ = {latest, slots, introduced_, requested};
  const Members logged = to_members(latest, slots);
  Routes routes;
  const auto add = [&](ReplicaId id, const std::string& address) {
    if (std::ranges::count(routes[id], address) == 0) routes[id].push_back(address);
  };
  // A peer knows its own address better than a log that may be out of date.
  for (const auto& [id, address] : introduced_) {
    if (logged.contains(id) || id > committed.holder(slot_of(id)).value) add(id, address);
  }
  // But a peer that has moved since then stays silent until we connect to it.
  for (const auto& [id, address] : logged) {
    add(id, address);
    if (const auto found = requested.find(id); found != requested.end()) add(id, found->second);
  }
  return routes;
}

}  // namespace raft::net
