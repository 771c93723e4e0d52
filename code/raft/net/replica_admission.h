#pragma once
/// @file
/// A replica's hello, and its words for the decisions of coordination/admission.h.
///
///     hello payload := initial_roster_checksum:u32 address

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/coordination/admission.h"
#include "raft/membership/configuration.h"
#include "raft/net/peer_transport.h"
#include "raft/net/replica_core.h"
#include "raft/net/replica_types.h"

namespace raft::net {

/// Founders derive the cluster's origin from this, because they start separately.
/// @param initial  empty if the replica joined, which gives 0
std::uint32_t initial_checksum(const Configuration& initial);

std::string hello_payload(const Configuration& initial, std::string_view address);

/// Returns the reason to send to a peer that is malformed, or was started for another cluster.
std::expected<ReplicaCore::Peer, std::string> read_hello(const Inbound& inbound,
                                                         const storage::LogOwner& owner,
                                                         const Configuration& initial);

/// The reason to send to the peer.
std::string describe(const coordination::Admission::Rejection& rejection);
/// The inverse of describe(), for the rejections that make the dialer stop.
std::optional<coordination::Admission::Rejection::Kind> parse_rejection(std::string_view reason);

/// Why a replica in `directory` has stopped, and the remedy.
std::string describe(const coordination::Admission::Refusal& refusal, const std::string& directory);

/// Why a founder serves nothing yet.
std::string describe_missing_founders(const std::vector<ReplicaId>& missing);

}  // namespace raft::net
