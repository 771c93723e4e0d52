#pragma once
/// @file
/// Keeps a raftd that replaces etcd from serving an empty store while etcd's data is nearby.

#include <expected>
#include <string>

#include "raftd/app/options.h"

namespace raft::service {

/// Fails if the member would found an empty cluster, although etcd has data in the directory that
/// it would use with the same options, or directly below the member's directory. Changes nothing.
std::expected<void, std::string> check_for_etcd_data(const Options& options);

}  // namespace raft::service
