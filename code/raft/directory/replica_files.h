#pragma once
/// @file
/// Decides whether a replica's directory may be used. It works on any disk, real or simulated. The
/// directory has the files `replica`, `inventory` (directory/log_inventory.h), `incarnations` and
/// `starts` (directory/record_files.h), perhaps `diverged` (directory/verdict_file.h), and the
/// subdirectory `log`.
///
///     replica := checksum:u32 version:u8 cluster:u64 id:u64 initial_configuration:byte*
///
/// The initial configuration is not in the log. Storing it keeps a restart with different options
/// from changing the quorum.

#include <expected>
#include <optional>
#include <string>

#include "raft/membership/configuration.h"
#include "raft/net/replica_types.h"
#include "raft/storage/disk.h"
#include "raft/storage/segment.h"

namespace raft::net {

/// The file that names the directory's replica and cluster.
inline constexpr const char* replica_file = "replica";
/// The name of that file until recover_cluster() has written everything else.
inline constexpr const char* recovering_file = "recovering";
/// The subdirectory with the log and the snapshots.
inline constexpr const char* replica_log_folder = "log";

/// The contents of the file `replica`.
struct ReplicaIdentity {
  storage::LogOwner owner = {};
  Configuration initial = {};  ///< empty if the replica joined

  friend bool operator==(const ReplicaIdentity&, const ReplicaIdentity&) = default;
};

/// Read access to a replica's directory.
struct DirectoryView {
  std::string path;  ///< for messages
  const storage::DiskReader* root = nullptr;
  const storage::DiskReader* log = nullptr;  ///< null if there is no such subdirectory
};

/// The owner of a replica's files. Its cluster, the name's checksum, is also in each message.
storage::LogOwner owner_of(const ReplicaOptions& options);

/// The error for a start in a directory whose recovery failed.
/// @param marker  what the user must delete to abandon the recovery
std::string describe_unfinished_recovery(const std::string& path, const std::string& marker);

/// The bytes of the file `replica`.
std::string encode_identity(const ReplicaIdentity& identity);

/// Returns none if a new replica may start in the directory. Fails if the file is corrupt, or if
/// it is missing from a directory that has been used.
std::expected<std::optional<ReplicaIdentity>, std::string> read_identity(
    const DirectoryView& directory);

/// Fails if the log is missing, or is an older copy than the inventory records.
std::expected<void, std::string> check_files(const DirectoryView& directory,
                                             const storage::LogOwner& owner);

}  // namespace raft::net
