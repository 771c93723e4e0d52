#pragma once
/// @file
/// Stream buffers that let a state machine write and read a snapshot one chunk at a time.

#include <cstdint>
#include <functional>
#include <optional>
#include <streambuf>
#include <string>
#include <string_view>
#include <utility>

#include "raft/core/snapshot.h"
#include "raft/storage/disk.h"

namespace raft::net {

/// Cuts the bytes of a stream into chunks.
class ChunkWriter final : public std::streambuf {
 public:
  /// Takes a chunk, and may block. Returns the size that it would like next, or nothing if the
  /// snapshot has been abandoned.
  using Sink = std::function<std::optional<std::uint64_t>(std::string_view chunk)>;

  ChunkWriter(std::uint64_t min_chunk_bytes, Sink sink)
      : min_chunk_bytes_(min_chunk_bytes), sink_(std::move(sink)) {}

  /// Passes on the last chunk. Flushing the stream does nothing, because std::endl would cost a
  /// disk operation for each line.
  void finish();
  bool abandoned() const { return abandoned_; }

 private:
  int_type overflow(int_type next) override;

  std::uint64_t min_chunk_bytes_;
  Sink sink_;
  std::string buffer_;
  std::uint64_t wanted_ = 0;
  bool abandoned_ = false;
};

/// Reads the state in a snapshot's file. The stream ends early if the file is unreadable, and lacks
/// its last chunk if the checksum is wrong.
class SnapshotReader final : public std::streambuf {
 public:
  SnapshotReader(const storage::DiskReader& disk, Snapshot snapshot, std::uint64_t chunk_bytes)
      : disk_(disk), snapshot_(std::move(snapshot)), chunk_bytes_(chunk_bytes) {}

  /// Reads the rest, and returns what was wrong with the file, if anything.
  std::optional<std::string> finish();

 private:
  int_type underflow() override;

  const storage::DiskReader& disk_;
  Snapshot snapshot_;
  std::uint64_t chunk_bytes_;
  std::string buffer_;
  std::uint64_t offset_ = 0;  // of the next chunk
  std::uint32_t checksum_ = 0;
  std::optional<std::string> error_;
};

}  // namespace raft::net
