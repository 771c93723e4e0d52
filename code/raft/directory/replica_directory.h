#pragma once
/// @file
/// A replica's directory on real files. directory/replica_files.h describes its contents.

#include <expected>
#include <memory>
#include <string>

#include "raft/directory/record_files.h"
#include "raft/membership/configuration.h"
#include "raft/net/replica_types.h"
#include "raft/storage/file_disk.h"
#include "raft/storage/segment.h"
#include "raft/storage/write_ahead_log.h"

namespace raft::net {

/// The log's owner and segment size, with a random salt.
storage::LogSettings to_log_settings(const ReplicaOptions& options);

struct ReplicaDirectory {
  std::unique_ptr<RecordFiles> records;  ///< holds the lock
  storage::FileDisk log;
  Configuration initial;  ///< from the first start; empty if the replica joined

  /// Opens and locks the directory. On the first start, creates it and stores `initial`. Fails if
  /// it belongs to another replica or cluster, or if its log is missing or an older copy.
  static std::expected<ReplicaDirectory, std::string> open(const ReplicaOptions& options,
                                                           const Configuration& initial);
};

/// Records where the log ends, so that the next start notices an older copy. Call it after the log
/// has passed recovery, and while nothing writes to it. Fails if `incarnations` is missing or old.
std::expected<void, std::string> record_log_end(const std::string& path,
                                                const storage::LogOwner& owner,
                                                storage::FileDisk& root, storage::FileDisk& log);

}  // namespace raft::net
