#pragma once
/// @file
/// Checks that the parts of a member's data directory belong together: the files `identity`,
/// `incarnations` and `inventory`, and the log's directory. The files inside the log's directory
/// are checked by recovery (storage/recovery.h).
///
/// In all functions, `disk` is the open directory and `path` is its name. An error names the file
/// and the remedy.

#include <expected>
#include <memory>
#include <optional>
#include <string>

#include "raft/directory/record_files.h"
#include "raft/storage/file_disk.h"
#include "raftd/datadir/identity.h"

namespace raft::service {

/// Opens and locks the directory, and creates it and its parents if they are missing.
std::expected<storage::FileDisk, std::string> open_data_directory(const std::string& path);

/// Fails if a part is missing, corrupt or older than the others, or if the directory is etcd's.
/// Changes nothing.
/// @return the member's identity; none if no member has used the directory
std::expected<std::optional<Identity>, std::string> check_data_directory(
    const std::string& path, const storage::FileDisk& disk);

/// Runs the same check, then records the current state in the inventory. Creates the log's
/// directory and manifest if the log is new. Nothing else may have the log open for writing.
std::expected<void, std::string> update_inventory(const std::string& path, storage::FileDisk& disk);

/// Takes over the directory's lock. Call it before update_inventory() creates the log.
std::expected<std::unique_ptr<net::RecordFiles>, std::string> open_records(const Identity& identity,
                                                                           storage::FileDisk disk);

/// Whether the directory has etcd's files.
std::expected<bool, std::string> is_etcd_directory(const std::string& path);

/// Whether a member has written anything here that a restore from a backup would destroy.
/// Fails if the directory is etcd's.
std::expected<bool, std::string> contains_member(const std::string& path,
                                                 const storage::FileDisk& disk);

}  // namespace raft::service
