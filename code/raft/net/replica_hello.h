#pragma once
/// @file
/// What a replica tells a peer when it connects.
///
///     hello payload := initial_roster_checksum:u32 address

#include <expected>
#include <string>
#include <string_view>

#include "raft/membership/configuration.h"
#include "raft/replica/replica_core.h"
#include "raft/transport/peer_transport.h"

namespace raft::net {

std::string hello_payload(const Configuration& initial, std::string_view address);

/// Returns the reason to send to a peer that is malformed, or was started for another cluster.
std::expected<ReplicaCore::Peer, std::string> read_hello(const Inbound& inbound,
                                                         const storage::LogOwner& owner,
                                                         const Configuration& initial);

}  // namespace raft::net
