#pragma once
/// @file
/// Translates between replica IDs and Raft configurations, and validates membership changes.

#include <cstdint>
#include <expected>
#include <string>

#include "raft/coordination/incarnations.h"
#include "raft/membership/configuration.h"
#include "raft/net/replica_types.h"
#include "raft/node/input.h"
#include "raft/replica/replica_message.h"

namespace raft::net {

/// The slot (core/roster.h) that a replica occupies. Deriving it from the ID lets a new replica
/// start before it has contacted the cluster.
constexpr ServerId slot_of(ReplicaId id) {
  return {static_cast<std::uint8_t>((id - 1) % ServerId::highest + 1)};
}

/// The replica as the owner of a directory.
constexpr coordination::Incarnations::Member member_of(ReplicaId id) {
  return {.slot = slot_of(id), .id = id};
}

/// The configuration in which all these replicas vote, or what is wrong with an ID or an address.
std::expected<Configuration, std::string> to_configuration(const Members& members);
Members to_members(const Roster& roster, ServerSet slots);

/// The leader's input for an add_member or remove_member request, or the reason to reject it.
std::expected<Reconfigure, std::string> plan_change(const Configuration& current,
                                                    const Request& request);
/// The reason to reject a change because too few members respond.
std::string describe_lost_quorum(const Request& request);
bool reflects_change(const Configuration& configuration, const Request& request);

}  // namespace raft::net
