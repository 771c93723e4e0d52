#include "raft/storage/manifest.h"

#include <algorithm>
#include <string_view>

#include "raft/core/checksum.h"
#include "raft/storage/encoding.h"

namespace raft::storage {
namespace {

constexpr std::string_view manifest_magic = "raft-man";
constexpr std::uint32_t manifest_version = 1;
constexpr std::uint64_t manifest_size = 60;  // bytes

std::expected<Manifest, Unrecoverable> decode_manifest(std::string_view bytes) {
  Decoder in(bytes);
  const bool has_magic = in.bytes(manifest_magic.size()) == manifest_magic;
  const std::uint32_t version = in.u32();
  if (has_magic && !in.failed() && version != manifest_version) {
    return std::unexpected(
        of_another_version(manifest_file, "it was written in version " + std::to_string(version) +
                                              " of the format; this program knows version " +
                                              std::to_string(manifest_version)));
  }
  const Manifest manifest{.owner = {.cluster = in.u64(), .member = in.u64()},
                          .synced = {.segment = in.u64(), .offset = in.u64(), .chain = in.u32()},
                          .snapshot = {in.u64()}};
  if (encode(manifest) == bytes) return manifest;
  return std::unexpected(
      Unrecoverable{.file = manifest_file,
                    .wrong = bytes.empty() ? "this file is empty" : "this file is corrupt",
                    .remedy = remedy_of_damage()});
}

}  // namespace

std::string encode(const Manifest& manifest) {
  std::string bytes;
  bytes.reserve(manifest_size);
  Encoder out(bytes);
  out.bytes(manifest_magic);
  out.u32(manifest_version);
  out.u64(manifest.owner.cluster);
  out.u64(manifest.owner.member);
  out.u64(manifest.synced.segment);
  out.u64(manifest.synced.offset);
  out.u32(manifest.synced.chain);
  out.u64(manifest.snapshot.value);
  out.u32(crc32c(bytes));
  return bytes;
}

std::expected<std::optional<Manifest>, Unrecoverable> read_manifest(const DiskReader& disk) {
  const auto names = disk.list();
  if (!names) return std::unexpected(unreadable(names.error()));
  if (std::ranges::count(*names, manifest_file) == 0) return std::nullopt;
  const auto size = disk.size(manifest_file);
  if (!size) return std::unexpected(unreadable(size.error()));
  const auto bytes = disk.read(manifest_file, 0, std::min(*size, sector_size));
  if (!bytes) return std::unexpected(unreadable(bytes.error()));
  const auto manifest = decode_manifest(*bytes);
  if (!manifest) return std::unexpected(manifest.error());
  return *manifest;
}

void create_manifest(const Manifest& manifest, std::vector<DiskWork>& out) {
  out.emplace_back(Create{.file = unfinished_manifest, .size = manifest_size});
  out.emplace_back(Write{.file = unfinished_manifest, .offset = 0, .bytes = encode(manifest)});
  out.emplace_back(Sync{unfinished_manifest});
  out.emplace_back(Rename{.file = unfinished_manifest, .to = manifest_file});
}

Write overwrite_manifest(const Manifest& manifest) {
  return {.file = manifest_file, .offset = 0, .bytes = encode(manifest)};
}

}  // namespace raft::storage
