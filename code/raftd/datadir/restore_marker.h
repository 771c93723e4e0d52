#pragma once
/// @file
/// Keeps a member from starting empty after `raftd snapshot restore` has failed or was killed. The
/// data directory has the file `restoring` until it has an identity. Before that file can be
/// created, a marker beside the directory (directory/marker_file.h) takes its place.

#include <expected>
#include <string>

#include "raft/storage/file_disk.h"

namespace raft::service {

/// Creates, locks and marks the data directory. Fails if it contains a member's data.
std::expected<storage::FileDisk, std::string> begin_restore(const std::string& path);

/// Removes the mark. Call it once the identity is durable.
std::expected<void, std::string> finish_restore(storage::FileDisk& disk);

/// For a directory without an identity: fails if a restore has begun there.
std::expected<void, std::string> check_no_restore_began(const std::string& path);

}  // namespace raft::service
