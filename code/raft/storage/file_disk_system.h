#pragma once
/// @file
/// The system calls of FileDisk that differ between Linux and macOS. Each function returns false
/// and sets `errno` if it fails. All are thread-safe.

#include <cstdint>

namespace raft::storage {

/// Makes a file's contents and size durable, including a flush of the drive's cache.
bool sync_file_data(int descriptor);

/// Makes the names in a directory durable, including a flush of the drive's cache.
bool sync_directory_entries(int descriptor);

/// Extends an empty file to `bytes` and reserves its blocks, so that a full disk is reported now.
bool allocate_file_space(int descriptor, std::uint64_t bytes);

}  // namespace raft::storage
