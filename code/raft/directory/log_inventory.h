#pragma once
/// @file
/// Detects a log directory that is missing, empty or an older copy, which the log's own manifest
/// cannot do. raftd and Replica both keep the file `inventory` beside that directory. It records
/// where the log ended at the last start or clean stop, and is written only once that is durable.
///
///     inventory := checksum:u32 version:u32 cluster:u64 member:u64 earlier_logs:u32
///                  segment:u64 offset:u64 incarnations:byte*

#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <string>

#include "raft/storage/file_disk.h"
#include "raft/storage/manifest.h"
#include "raft/storage/segment.h"

namespace raft::net {

/// The inventory's file name.
inline constexpr const char* inventory_file = "inventory";

/// The contents of the inventory.
struct LogInventory {
  storage::LogOwner owner = {};
  std::uint32_t earlier_logs = 0;  ///< how often raftd has run with --force-new-cluster
  std::uint64_t segment = 0;       ///< from the log's manifest
  std::uint64_t offset = 0;        ///< from the log's manifest, in bytes
  std::string incarnations = {};   ///< a copy of that file (directory/incarnations_file.h)
};

/// @return none if there is no such file; an error with a remedy if it is unreadable or corrupt
std::expected<std::optional<LogInventory>, std::string> read_log_inventory(
    const storage::DiskReader& root);
/// Replaces the file atomically. It is durable when this returns.
std::expected<void, std::string> write_log_inventory(const LogInventory& inventory,
                                                     storage::FileDisk& root);

/// The log's directory, as far as it can be judged without reading the segments.
struct LogDirectory {
  std::string name = {};
  bool exists = false;
  bool empty = true;
  bool has_segments = false;
  bool has_snapshot = false;  ///< as a file, or according to the manifest
  std::optional<storage::Manifest> manifest = {};

  storage::BatchEnd synced() const { return manifest ? manifest->synced : storage::BatchEnd{}; }
  /// Whether a server has ever saved a vote or an entry here.
  bool was_written() const { return has_segments || synced().segment != 0; }
};

/// Opens the subdirectory `name` of `root`, which is open at `path`, for reading. Null if there is
/// no such subdirectory.
std::expected<std::unique_ptr<storage::DiskReader>, std::string> open_subdirectory(
    const std::string& path, const storage::FileDisk& root, const std::string& name);

/// Reads the subdirectory `name` of `root`, which is open at `path`. Changes nothing.
std::expected<LogDirectory, std::string> inspect_log(const std::string& path,
                                                     const storage::FileDisk& root,
                                                     const std::string& name);
/// The same for a subdirectory that is open as `disk`, which is null if it is missing.
std::expected<LogDirectory, std::string> inspect_log(const std::string& path,
                                                     const storage::DiskReader* disk,
                                                     const std::string& name);

/// Fails if `root`, which is open at `path`, is itself a log's directory. A first start there would
/// add files that make the log unusable.
std::expected<void, std::string> check_not_a_log(const std::string& path,
                                                 const storage::DiskReader& root);

/// A file that is missing or does not match the others.
struct FileMismatch {
  std::string file;
  std::string wrong;
};

/// The error for a mismatch in the directory at `path`, with its remedy.
std::string describe_mismatch(const std::string& path, const FileMismatch& mismatch);

/// Checks that a log which was once created is still there, and reaches the recorded end.
std::optional<FileMismatch> check_log(const LogDirectory& log, std::uint64_t segment,
                                      std::uint64_t offset);

/// Makes `log.synced()` durable, so that the inventory may record it. A new log gets its manifest.
std::expected<void, std::string> sync_log_directory(const LogDirectory& log,
                                                    const storage::LogOwner& owner,
                                                    storage::FileDisk& disk);

}  // namespace raft::net
