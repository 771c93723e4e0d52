#pragma once
/// @file
/// Checks a user's ReplicaOptions, and converts them for the parts of a replica.

#include <chrono>
#include <expected>
#include <string>
#include <vector>

#include "raft/net/replica_types.h"
#include "raft/replica/replica_core.h"
#include "raft/transport/resolver.h"

namespace raft::net {

std::chrono::microseconds tick_interval(const ReplicaOptions& options);

/// Fails if an option is invalid.
std::expected<ReplicaCore::Settings, std::string> to_settings(const ReplicaOptions& options);

/// The HOST:PORT on which the replica listens. The options must be valid.
const std::string& listen_address_of(const ReplicaOptions& options);

/// Resolves that address. Fails if a stranger on another host could connect, unless the options
/// allow that.
std::expected<std::vector<Address>, std::string> resolve_listen_address(
    const ReplicaOptions& options);

}  // namespace raft::net
