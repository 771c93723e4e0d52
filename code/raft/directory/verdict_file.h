#pragma once
/// @file
/// The file `diverged`, which keeps a replica stopped once its results have differed from a
/// majority's. It contains the reason, as text.

#include <expected>
#include <string>

#include "raft/storage/disk.h"
#include "raft/storage/file_disk.h"

namespace raft::net {

/// Durable when it returns.
std::expected<void, std::string> write_verdict(const std::string& verdict, storage::FileDisk& root);

/// Fails with the stored reason, if the directory at `path` has one.
std::expected<void, std::string> check_no_verdict(const std::string& path,
                                                  const storage::DiskReader& root);

}  // namespace raft::net
