#pragma once
/// @file
/// A segment: a file of the write-ahead log. It is made ready under another name, filled with
/// zeros, given a header, synced, and renamed; so a file that is called like a segment has a
/// header. It fills one sector:
///
///     header := "raft-wal" version:u32 cluster:u64 member:u64 number:u64 salt:u64 size:u64
///               checksum:u32 zeros
///
/// Behind it stand batches (storage/batch.h), and behind the last of them zeros.
///
/// Versions 1 and 2 have the same layout. Version 2 states that the directory has a manifest
/// (storage/manifest.h), so that recovery can tell a deleted manifest from one not yet created.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "raft/storage/disk.h"

namespace raft::storage {

/// Whose log it is. Both are numbers that are drawn once and never given to another.
struct LogOwner {
  std::uint64_t cluster = 0;
  std::uint64_t member = 0;

  auto fields() const { return std::tie(cluster, member); }
  friend bool operator==(const LogOwner&, const LogOwner&) = default;
};

/// The version of the snapshot format, and the first version of the segment format.
inline constexpr std::uint32_t format_version = 1;
/// The version of the segments that this program writes.
inline constexpr std::uint32_t version_with_manifest = 2;

struct SegmentHeader {
  LogOwner owner = {};
  std::uint64_t number = 0;  ///< from 1 on, without a gap
  std::uint64_t salt = 0;    ///< any number, another one each time a file becomes a segment
  std::uint64_t size = 0;    ///< of the file, in bytes
  std::uint32_t version = format_version;

  friend bool operator==(const SegmentHeader&, const SegmentHeader&) = default;
};

/// The name of the file that will be the next segment.
inline constexpr const char* unfinished_segment = "unfinished.tmp";

/// "0000000000000001.wal": sixteen hexadecimal digits, so that names sort as numbers do.
std::string segment_name(std::uint64_t number);
/// The number of the segment with this name; none if it is no segment's name.
std::optional<std::uint64_t> segment_number(std::string_view name);

/// The header's sector.
std::string encode(const SegmentHeader& header);
/// The header of a segment that begins with these bytes, or what is wrong with it.
std::expected<SegmentHeader, std::string> decode_header(std::string_view segment);
/// Whether a segment begins with these bytes that is written in a version which this program does
/// not know. It is not damaged.
bool of_another_version(std::string_view segment);
/// The segment's life: the checksum of its header, with which the checksums of its batches begin.
/// It is computed as for version 1, so that upgrading the header leaves the batches valid.
std::uint32_t life_of(const SegmentHeader& header);

}  // namespace raft::storage
