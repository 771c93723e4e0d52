#pragma once
/// @file
/// A replica's words for the decisions of coordination/admission.h.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/coordination/admission.h"
#include "raft/membership/configuration.h"
#include "raft/net/replica_types.h"

namespace raft::net {

/// Founders derive the cluster's origin from this, because they start separately.
/// @param initial  empty if the replica joined, which gives 0
std::uint32_t initial_checksum(const Configuration& initial);

/// The reason to send to the peer.
std::string describe(const coordination::Admission::Rejection& rejection);
/// The inverse of describe(), for the rejections that make the dialer stop.
std::optional<coordination::Admission::Rejection::Kind> parse_rejection(std::string_view reason);

/// Why a replica in `directory` has stopped, and the remedy.
std::string describe(const coordination::Admission::Refusal& refusal, const std::string& directory);

/// Why a founder serves nothing yet.
std::string describe_missing_founders(const std::vector<ReplicaId>& missing);

}  // namespace raft::net
