#include "raft/storage/snapshot_file.h"

#include <algorithm>
#include <utility>

#include "raft/core/checksum.h"
#include "raft/core/ensure.h"
#include "raft/storage/encoding.h"

namespace raft::storage {
namespace {

constexpr std::string_view snapshot_magic = "raft-snp";
constexpr std::string_view snapshot_ending = ".snapshot";
// It has the same layout, but keeps release 0.9 from passing such a state to a state machine.
constexpr std::uint32_t extended_version = 2;

bool is_known_snapshot_version(std::uint32_t version) {
  return version == format_version || version == extended_version;
}

std::string header_fields(const SnapshotHeader& header) {
  std::string bytes;
  Encoder out(bytes);
  const Snapshot& snapshot = header.snapshot;
  out.bytes(snapshot_magic);
  out.u32(snapshot.extended ? extended_version : format_version);
  out.u64(header.owner.cluster);
  out.u64(header.owner.member);
  out.u64(snapshot.last.term.value);
  out.u64(snapshot.last.index.value);
  out.u64(snapshot.members_since.value);
  out.u32(static_cast<std::uint32_t>(snapshot.members.bytes().size()));
  out.bytes(snapshot.members.bytes());
  out.u64(snapshot.size);
  out.u32(snapshot.checksum);
  return bytes;
}

// What a header has before the members, and what it has besides them.
constexpr std::uint64_t size_before_members = snapshot_magic.size() + 4 + 5 * 8;
constexpr std::uint64_t size_without_members = size_before_members + 4 + 8 + 2 * 4;

std::uint64_t in_sectors(std::uint64_t size) {
  return (size + sector_size - 1) / sector_size * sector_size;
}

std::uint64_t header_size(const Snapshot& snapshot) {
  return in_sectors(size_without_members + snapshot.members.bytes().size());
}

}  // namespace

std::string snapshot_name(LogIndex last) {
  const std::string segment = segment_name(last.value);
  return segment.substr(0, segment.find('.')).append(snapshot_ending);
}

std::optional<LogIndex> snapshot_index(std::string_view name) {
  if (!name.ends_with(snapshot_ending)) return std::nullopt;
  const std::string digits(name.substr(0, name.size() - snapshot_ending.size()));
  const auto number = segment_number(digits + ".wal");
  if (!number) return std::nullopt;
  return LogIndex{*number};
}

std::string encode(const SnapshotHeader& header) {
  std::string sectors = header_fields(header);
  Encoder(sectors).u32(crc32c(sectors));
  sectors.resize(header_size(header.snapshot), '\0');
  return sectors;
}

std::uint64_t snapshot_header_size(std::string_view file) {
  if (file.size() < sector_size) return sector_size;
  return in_sectors(size_without_members + Decoder(file.substr(size_before_members)).u32());
}

bool snapshot_of_another_version(std::string_view file) {
  return file.size() >= sector_size && file.starts_with(snapshot_magic) &&
         !is_known_snapshot_version(Decoder(file.substr(snapshot_magic.size())).u32());
}

std::expected<SnapshotHeader, std::string> decode_snapshot_header(std::string_view file) {
  if (file.size() < sector_size) return std::unexpected("it is shorter than a snapshot's header");
  if (!file.starts_with(snapshot_magic)) return std::unexpected("it is not a snapshot");
  Decoder in(file.substr(snapshot_magic.size()));
  const std::uint32_t version = in.u32();
  if (!is_known_snapshot_version(version)) {
    return std::unexpected("it was written in version " + std::to_string(version) +
                           " of the format; this program knows versions up to " +
                           std::to_string(extended_version));
  }
  SnapshotHeader header{.owner = {.cluster = in.u64(), .member = in.u64()}};
  Snapshot& snapshot = header.snapshot;
  snapshot.last.term = {in.u64()};
  snapshot.last.index = {in.u64()};
  snapshot.members_since = {in.u64()};
  snapshot.members = Command(in.bytes(in.u32()));
  snapshot.size = in.u64();
  snapshot.checksum = in.u32();
  snapshot.extended = version == extended_version;
  const std::uint32_t checksum = in.u32();
  if (in.failed() || checksum != crc32c(header_fields(header))) {
    return std::unexpected("its header is corrupt");
  }
  return header;
}

SnapshotWriter::SnapshotWriter(const LogOwner& owner, const Snapshot& snapshot, std::string aside,
                               Size size)
    : header_{.owner = owner, .snapshot = snapshot},
      aside_(std::move(aside)),
      grows_(size == Size::unknown) {
  if (grows_) header_.snapshot.size = 0;
}

void SnapshotWriter::begin(std::vector<DiskWork>& out) const {
  const Snapshot& snapshot = header_.snapshot;
  out.push_back(Create{.file = aside_, .size = header_size(snapshot) + in_sectors(snapshot.size)});
}

void SnapshotWriter::add(std::string_view piece, std::vector<DiskWork>& out) {
  if (grows_) header_.snapshot.size += piece.size();
  ensure(piece.size() <= header_.snapshot.size - written_, "no more than the snapshot's state");
  if (piece.empty()) return;
  out.push_back(Write{.file = aside_,
                      .offset = header_size(header_.snapshot) + written_,
                      .bytes = std::string(piece)});
  const bool needs_sync = written_ % bytes_per_sync + piece.size() >= bytes_per_sync;
  if (needs_sync) out.push_back(Sync{aside_});
  written_ += piece.size();
  checksum_ = crc32c(piece, checksum_);
}

void SnapshotWriter::finish(std::vector<DiskWork>& out) {
  ensure(written_ == header_.snapshot.size, "the whole of the snapshot's state");
  header_.snapshot.checksum = checksum_;
  if (grows_ && written_ % sector_size != 0) {
    out.push_back(Write{.file = aside_,
                        .offset = header_size(header_.snapshot) + written_,
                        .bytes = std::string(in_sectors(written_) - written_, '\0')});
  }
  // The header vouches for the state, so the state is durable first.
  if (written_ > 0) out.push_back(Sync{aside_});
  out.push_back(Write{.file = aside_, .offset = 0, .bytes = encode(header_)});
  out.push_back(Sync{aside_});
  out.push_back(Rename{.file = aside_, .to = snapshot_name(header_.snapshot.last.index)});
  out.push_back(SyncDirectory{});
}

Read read_piece(const Snapshot& snapshot, std::uint64_t offset, std::uint64_t size) {
  return {.file = snapshot_name(snapshot.last.index),
          .offset = header_size(snapshot) + offset,
          .size = std::min(size, snapshot.size - offset)};
}

}  // namespace raft::storage
