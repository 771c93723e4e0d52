#include "raft/replica/snapshot_streams.h"

#include <algorithm>

#include "raft/core/checksum.h"
#include "raft/storage/snapshot_file.h"

namespace raft::net {

void ChunkWriter::finish() {
  const std::string_view chunk(pbase(), pptr());
  setp(nullptr, nullptr);
  if (chunk.empty()) return;
  const auto wanted = sink_(chunk);
  abandoned_ = !wanted;
  wanted_ = wanted.value_or(0);
}

ChunkWriter::int_type ChunkWriter::overflow(int_type next) {
  finish();
  if (abandoned_) return traits_type::eof();
  // Most snapshots are small, so the first chunk is too.
  constexpr std::uint64_t first_chunk_bytes = 16 << 10;
  buffer_.resize(buffer_.empty() ? std::min(first_chunk_bytes, min_chunk_bytes_)
                                 : std::max(min_chunk_bytes_, wanted_));
  setp(buffer_.data(), buffer_.data() + buffer_.size());
  return sputc(traits_type::to_char_type(next));
}

SnapshotReader::int_type SnapshotReader::underflow() {
  if (error_ || offset_ == snapshot_.size) return traits_type::eof();
  const storage::Read chunk = storage::read_piece(snapshot_, offset_, chunk_bytes_);
  buffer_.resize(chunk.size);
  if (const auto read = disk_.read_into(buffer_, chunk.file, chunk.offset); !read) {
    error_ = read.error().text;
    return traits_type::eof();
  }
  offset_ += chunk.size;
  checksum_ = crc32c(buffer_, checksum_);
  if (offset_ == snapshot_.size && checksum_ != snapshot_.checksum) {
    error_ = "snapshot " + chunk.file + " is corrupt; check the disk, and replace this replica";
    return traits_type::eof();
  }
  setg(buffer_.data(), buffer_.data(), buffer_.data() + buffer_.size());
  return traits_type::to_int_type(buffer_.front());
}

std::optional<std::string> SnapshotReader::finish() {
  while (underflow() != traits_type::eof()) continue;
  return error_;
}

}  // namespace raft::net
