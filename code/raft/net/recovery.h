#pragma once
/// @file
/// Starts a new cluster from one replica of a cluster that has lost its majority for good.

#include <compare>
#include <cstdint>
#include <expected>
#include <string>

#include "raft/net/replica_types.h"

namespace raft::net {

/// Where a survivor's log ends. Of two survivors, the greater one has the more up-to-date log.
struct RecoveredLog {
  std::uint64_t last_term = 0;   ///< The term of the last entry.
  std::uint64_t last_index = 0;  ///< The index of the last entry.

  /// Compares the terms first, and then the indexes.
  friend auto operator<=>(const RecoveredLog&, const RecoveredLog&) = default;
};

/// Copies a stopped replica's snapshot and log from `old_directory` to `options.directory`, as a
/// new cluster whose only member is that replica. Replica::start() with the same options then
/// applies every command in the log, whether or not it was committed. Commands that never reached
/// this replica are lost, even if they were acknowledged.
///
/// `options.id` is the survivor's ID, and `options.members` has its address, which may be new.
/// `options.cluster_name` must be one that the cluster has never had, and `options.directory` must
/// be missing or empty. Start the replica with `options.join` set to false.
///
/// It blocks until the copy is durable, and never changes the survivor's files. After a crash or an
/// error, call it again. It first marks the new directory, so that Replica::start() fails there
/// until the copy is complete. If it cannot even write that marker, its error says so. It returns
/// an error instead of overwriting a directory that a replica has used. Thread-safe.
[[nodiscard]] std::expected<RecoveredLog, std::string> recover_cluster(
    const std::string& old_directory, const ReplicaOptions& options);

}  // namespace raft::net
