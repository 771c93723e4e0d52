#pragma once
/// @file
/// What recover_cluster() (net/recovery.h) decides. It only reads disks and returns operations, so
/// a simulation can interrupt it anywhere.
///
/// The new directory looks as if the survivor had founded a cluster alone, and had appended every
/// entry itself. No configuration of the old cluster remains in it, so none can reach a new member.

#include <expected>
#include <string>
#include <vector>

#include "raft/directory/replica_files.h"
#include "raft/net/replica_types.h"
#include "raft/node/effects.h"
#include "raft/storage/disk.h"
#include "raft/storage/write_ahead_log.h"

namespace raft::net {

/// The state with which the new cluster starts.
struct Survivor {
  ReplicaIdentity identity = {};
  Saved saved = {};
  std::string snapshot_state = {};
};

/// Reads the old directory, and converts its contents for the cluster that `options` describes.
std::expected<Survivor, std::string> read_survivor(const DirectoryView& source,
                                                   const ReplicaOptions& options);

/// The operations after which no new replica can start in `target`. They don't depend on the
/// survivor, so they can precede reading it. Fails if `target` holds unrelated files.
std::expected<std::vector<storage::DiskWork>, std::string> plan_marking(
    const DirectoryView& target);

/// Disk operations, to be performed in this order until one fails.
struct RecoveryPlan {
  std::vector<storage::DiskWork> begin = {};   ///< in the directory: marks it as unfinished
  std::vector<storage::DiskWork> copy = {};    ///< in its subdirectory `log`
  std::vector<storage::DiskWork> commit = {};  ///< in the directory: lets a replica start
};

/// Fails unless `target` is empty, holds an unfinished recovery, or already has exactly this state.
/// @param settings  for the new log; its owner is the survivor's, and its salt is random
std::expected<RecoveryPlan, std::string> plan_recovery(const Survivor& survivor,
                                                       const DirectoryView& target,
                                                       const storage::LogSettings& settings);

}  // namespace raft::net
