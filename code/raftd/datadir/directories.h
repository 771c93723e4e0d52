#pragma once
/// @file
/// Durable changes to the directories around a data directory or a backup.

#include <expected>
#include <filesystem>
#include <string>

namespace raft::service {

/// Syncs the directory that contains `path`, so that the name survives a power failure.
std::expected<void, std::string> sync_parent_directory(const std::filesystem::path& path);

/// Creates the missing directories above `path`, with mode 0700, and syncs their names.
std::expected<void, std::string> create_parent_directories(const std::filesystem::path& path);

}  // namespace raft::service
