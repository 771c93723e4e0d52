#include "raft/directory/log_inventory.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "raft/core/checksum.h"
#include "raft/directory/small_file.h"
#include "raft/storage/encoding.h"
#include "raft/storage/log_reader.h"
#include "raft/storage/snapshot_file.h"
#include "raft/storage/whole_file.h"

namespace raft::net {
namespace {

constexpr std::uint32_t inventory_version = 1;

}  // namespace

std::expected<std::optional<LogInventory>, std::string> read_log_inventory(
    const storage::DiskReader& root) {
  const auto file = storage::read_whole_file(inventory_file, root);
  if (!file) return std::unexpected(file.error());
  const std::optional<std::string>& bytes = *file;
  if (!bytes) return std::nullopt;
  storage::Decoder in(*bytes);
  const std::uint32_t checksum = in.u32();
  const bool intact = !in.failed() && checksum == crc32c(in.rest());
  const std::uint32_t version = in.u32();
  if (intact && !in.failed() && version != inventory_version) {
    return std::unexpected("the file 'inventory' was written in version " +
                           std::to_string(version) +
                           " of its format.\nStart this member with the release that wrote it.");
  }
  LogInventory inventory{.owner = {.cluster = in.u64(), .member = in.u64()},
                         .earlier_logs = in.u32(),
                         .segment = in.u64(),
                         .offset = in.u64(),
                         .incarnations = std::string(in.rest())};
  if (!intact || in.failed()) {
    return std::unexpected("the file 'inventory' is corrupt.\n" + storage::remedy_of_damage());
  }
  return inventory;
}

std::expected<void, std::string> write_log_inventory(const LogInventory& inventory,
                                                     storage::FileDisk& root) {
  std::string rest;
  storage::Encoder out(rest);
  out.u32(inventory_version);
  out.u64(inventory.owner.cluster);
  out.u64(inventory.owner.member);
  out.u32(inventory.earlier_logs);
  out.u64(inventory.segment);
  out.u64(inventory.offset);
  out.bytes(inventory.incarnations);
  std::string checksum;
  storage::Encoder(checksum).u32(crc32c(rest));
  return replace_small_file(inventory_file, checksum + rest, root);
}

std::expected<std::unique_ptr<storage::DiskReader>, std::string> open_subdirectory(
    const std::string& path, const storage::FileDisk& root, const std::string& name) {
  const auto names = root.list();
  if (!names) return std::unexpected(names.error().text);
  if (std::ranges::count(*names, name) == 0) return nullptr;
  auto disk = storage::FileDisk::open_to_read(path + "/" + name);
  if (!disk) return std::unexpected(disk.error().text);
  return std::make_unique<storage::FileDisk>(*std::move(disk));
}

std::expected<LogDirectory, std::string> inspect_log(const std::string& path,
                                                     const storage::FileDisk& root,
                                                     const std::string& name) {
  const auto disk = open_subdirectory(path, root, name);
  if (!disk) return std::unexpected(disk.error());
  return inspect_log(path, disk->get(), name);
}

std::expected<LogDirectory, std::string> inspect_log(const std::string& path,
                                                     const storage::DiskReader* disk,
                                                     const std::string& name) {
  LogDirectory log{.name = name, .exists = disk != nullptr};
  if (disk == nullptr) return log;
  const auto files = disk->list();
  if (!files) return std::unexpected(files.error().text);
  const auto manifest = storage::read_manifest(*disk);
  if (!manifest) {
    return std::unexpected(path + "/" + name + ": " + storage::to_string(manifest.error()));
  }
  log.empty = files->empty();
  log.has_segments = std::ranges::any_of(
      *files, [](const std::string& file) { return storage::segment_number(file).has_value(); });
  log.manifest = *manifest;
  const bool has_snapshot = std::ranges::any_of(
      *files, [](const std::string& file) { return storage::snapshot_index(file).has_value(); });
  log.has_snapshot = has_snapshot || (log.manifest && log.manifest->snapshot != LogIndex{});
  return log;
}

std::expected<void, std::string> check_not_a_log(const std::string& path,
                                                 const storage::DiskReader& root) {
  const auto names = root.list();
  if (!names) return std::unexpected(names.error().text);
  for (const std::string& name : *names) {
    if (!storage::segment_number(name) && !storage::snapshot_index(name)) continue;
    return std::unexpected(path + ": the directory holds the files of a log, such as " + name +
                           "; use the directory that contains it, or an empty one");
  }
  return {};
}

std::string describe_mismatch(const std::string& path, const FileMismatch& mismatch) {
  return path + "/" + mismatch.file + ": " + mismatch.wrong + "\n" + storage::remedy_of_damage();
}

std::optional<FileMismatch> check_log(const LogDirectory& log, std::uint64_t segment,
                                      std::uint64_t offset) {
  if (!log.exists) return FileMismatch{log.name, "this directory is missing"};
  if (!log.manifest && !log.has_segments) {
    return FileMismatch{log.name, "the segments (*.wal) and the manifest are missing"};
  }
  const storage::BatchEnd synced = log.synced();
  if (std::pair(synced.segment, synced.offset) >= std::pair(segment, offset)) return std::nullopt;
  return FileMismatch{log.name + "/" + storage::manifest_file,
                      log.manifest
                          ? "this file, or its whole directory, is older than 'inventory'"
                          : "this file is missing, or its whole directory is an older copy"};
}

// What was read may exist only in the page cache, if an earlier process was killed before a sync.
// A log in format 1 gets its manifest from recovery, which knows where the log ends.
std::expected<void, std::string> sync_log_directory(const LogDirectory& log,
                                                    const storage::LogOwner& owner,
                                                    storage::FileDisk& disk) {
  std::vector<storage::DiskWork> works = {storage::SyncDirectory{}};
  if (log.manifest) {
    works.emplace_back(storage::overwrite_manifest(*log.manifest));
    works.emplace_back(storage::Sync{storage::manifest_file});
  } else if (!log.has_segments) {
    const auto files = storage::list_log_files(disk);
    if (!files) return std::unexpected(storage::to_string(files.error()));
    if (!files->segments.empty()) {
      return std::unexpected("a log appeared in the directory during the start; try again");
    }
    if (files->unfinished_manifest) {
      works.emplace_back(storage::Remove{storage::unfinished_manifest});
    }
    storage::create_manifest({.owner = owner, .snapshot = files->snapshot}, works);
    works.emplace_back(storage::SyncDirectory{});
  }
  return perform_all(std::move(works), disk);
}

}  // namespace raft::net
