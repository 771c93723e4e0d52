#pragma once
/// @file
/// A snapshot in a file. It is written aside, under another name, and gets its own when all of it
/// is durable; so a file that is called like a snapshot is whole. Paper section 7.
///
///     file   := header state zeros        the header and the whole file fill sectors
///     header := "raft-snp" version:u32 cluster:u64 member:u64 last:position members_since:u64
///               members:(size:u32 bytes) size:u64 checksum:u32 checksum of the header:u32 zeros
///
/// The header is written last: until then there are zeros in its place. Mostly it is one sector;
/// with many members it is more.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "raft/core/snapshot.h"
#include "raft/storage/disk.h"
#include "raft/storage/segment.h"

namespace raft::storage {

struct SnapshotHeader {
  LogOwner owner = {};
  Snapshot snapshot = {};

  auto fields() const { return std::tie(owner, snapshot); }
  friend bool operator==(const SnapshotHeader&, const SnapshotHeader&) = default;
};

/// "0000000000000019.snapshot": the index of the last entry in sixteen hexadecimal digits.
std::string snapshot_name(LogIndex last);
/// The index in such a name; none if it is no snapshot's.
std::optional<LogIndex> snapshot_index(std::string_view name);
/// What a snapshot is called that this server makes, and that it is sent, until it is whole.
inline constexpr const char* unfinished_snapshot = "unfinished.snapshot";
inline constexpr const char* arriving_snapshot = "arriving.snapshot";

/// The header's sectors.
std::string encode(const SnapshotHeader& header);
/// How long a header is that begins with these bytes, as far as they say so.
std::uint64_t snapshot_header_size(std::string_view file);
/// The header of a snapshot that begins with these bytes, or what is wrong with it.
std::expected<SnapshotHeader, std::string> decode_snapshot_header(std::string_view file);

/// Whether a snapshot begins with these bytes that is written in a version which this program does
/// not know. It is not damaged.
bool snapshot_of_another_version(std::string_view file);

/// Writes a snapshot aside, piece by piece. It yields disk operations, which are to be performed in
/// their order. A regular value.
class SnapshotWriter {
 public:
  /// With `unknown`, the file grows with each chunk, and finish() sets the snapshot's size.
  enum class Size : std::uint8_t { known, unknown };
  /// The file is synced after about this many bytes. A sync for each chunk would limit a transfer
  /// to the disk's rate of syncs, and a single one at the end would block the log for too long.
  static constexpr std::uint64_t bytes_per_sync = std::uint64_t{4} << 20;

  /// @param aside  the name until it is whole
  SnapshotWriter(const LogOwner& owner, const Snapshot& snapshot, std::string aside,
                 Size size = Size::known);

  const Snapshot& snapshot() const { return header_.snapshot; }

  void begin(std::vector<DiskWork>& out) const;
  /// The next piece of the state.
  void add(std::string_view piece, std::vector<DiskWork>& out);
  /// All pieces are there: it gets its header and its name. Its checksum is that of the pieces.
  void finish(std::vector<DiskWork>& out);

  auto fields() const { return std::tie(header_, aside_, grows_, written_, checksum_); }
  friend bool operator==(const SnapshotWriter&, const SnapshotWriter&) = default;

 private:
  SnapshotHeader header_;
  std::string aside_;
  bool grows_;  // its size is unknown
  std::uint64_t written_ = 0;  // of the state, in bytes
  std::uint32_t checksum_ = 0;
};

/// The operation that reads so much of a snapshot's state. @param size  at most so many bytes
Read read_piece(const Snapshot& snapshot, std::uint64_t offset, std::uint64_t size);

}  // namespace raft::storage
