#pragma once
/// @file
/// The manifest: a small file that records how far the log has been synced and which snapshot is
/// the latest. Without it, a log whose newest segment was deleted, or replaced by an older copy,
/// would look like a valid shorter log.
///
///     manifest := "raft-man" version:u32 cluster:u64 member:u64
///                 segment:u64 offset:u64 chain:u32 snapshot:u64 checksum:u32
///
/// The manifest is a lower bound: it is only written after the data that it describes is durable,
/// so a crash can leave it behind the log but never ahead. It fits in one sector and is overwritten
/// in place after every batch. It is synced only at startup and after the first batch of a segment.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "raft/core/vocabulary.h"
#include "raft/storage/disk.h"
#include "raft/storage/log_reader.h"
#include "raft/storage/segment.h"

namespace raft::storage {

/// The manifest's file name.
inline constexpr const char* manifest_file = "manifest";
/// Its name while it is being created.
inline constexpr const char* unfinished_manifest = "manifest.tmp";

/// The end of a batch in the write-ahead log.
struct BatchEnd {
  std::uint64_t segment = 0;  ///< 0: the log has no batch yet
  std::uint64_t offset = 0;   ///< in bytes
  std::uint32_t chain = 0;    ///< the batch's chained checksum (storage/batch.h)

  friend bool operator==(const BatchEnd&, const BatchEnd&) = default;
};

/// The contents of the manifest.
struct Manifest {
  LogOwner owner = {};
  BatchEnd synced = {};    ///< the log is durable at least up to here
  LogIndex snapshot = {};  ///< a snapshot at this index or a later one is durable; 0: none

  friend bool operator==(const Manifest&, const Manifest&) = default;
};

/// The bytes of the file.
std::string encode(const Manifest& manifest);

/// Reads the manifest, if the directory has one. Fails if it is unreadable or corrupt.
std::expected<std::optional<Manifest>, Unrecoverable> read_manifest(const DiskReader& disk);

/// Appends the operations that create or replace the file. It is durable after the next
/// `SyncDirectory`. The directory must not contain `unfinished_manifest`.
void create_manifest(const Manifest& manifest, std::vector<DiskWork>& out);

/// The operation that overwrites an existing manifest.
Write overwrite_manifest(const Manifest& manifest);

}  // namespace raft::storage
