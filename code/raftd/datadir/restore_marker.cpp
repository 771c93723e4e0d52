#include "raftd/datadir/restore_marker.h"

#include <fmt/format.h>
#include <unistd.h>

#include <utility>
#include <vector>

#include "raft/directory/marker_file.h"
#include "raftd/datadir/data_directory.h"
#include "raftd/datadir/small_file.h"

namespace raft::service {
namespace {

constexpr const char* restoring_file = "restoring";

std::expected<storage::FileDisk, std::string> open_and_mark(const std::string& path) {
  auto disk = open_data_directory(path);
  if (!disk) return disk;
  const auto used = contains_member(path, *disk);
  if (!used) return std::unexpected(used.error());
  if (*used) {
    return std::unexpected(fmt::format(
        "{} already contains a member's data. Move it away, or use another --data-dir.", path));
  }
  const auto marked = net::file_exists(path + "/" + restoring_file);
  if (!marked) return std::unexpected(marked.error());
  std::vector<storage::DiskWork> works;
  if (!*marked) works.emplace_back(storage::Create{.file = restoring_file});
  works.emplace_back(storage::SyncDirectory{});
  if (auto done = perform_all(std::move(works), *disk); !done) return std::unexpected(done.error());
  return disk;
}

// After an I/O error the answer is unknown, which counts as yes.
bool may_start_empty(const std::string& path) {
  const auto disk = storage::FileDisk::open_to_read(path);
  if (!disk) return true;
  return !contains_member(path, *disk).value_or(false) && !is_etcd_directory(path).value_or(false);
}

}  // namespace

std::expected<storage::FileDisk, std::string> begin_restore(const std::string& path) {
  const std::string marker = net::marker_beside(path, restoring_file);
  net::create_marker(marker);
  auto disk = open_and_mark(path);
  if (disk || !may_start_empty(path)) {
    ::unlink(marker.c_str());
    return disk;
  }
  // The marker's own directory may not have existed before.
  if (net::create_marker(marker) && net::sync_marker(marker)) return disk;
  return std::unexpected(fmt::format(
      "{}\nDo not start raftd with {} until a restore has succeeded: it would be empty.",
      disk.error(), path));
}

std::expected<void, std::string> finish_restore(storage::FileDisk& disk) {
  return perform_all({storage::Remove{restoring_file}, storage::SyncDirectory{}}, disk);
}

std::expected<void, std::string> check_no_restore_began(const std::string& path) {
  const std::string outer = net::marker_beside(path, restoring_file);
  for (const std::string& marker : {path + "/" + restoring_file, outer}) {
    const auto marked = net::file_exists(marker);
    if (!marked) return std::unexpected(marked.error());
    if (!*marked) continue;
    return std::unexpected(
        fmt::format("{}: 'raftd snapshot restore' did not finish writing this directory.\nRepeat "
                    "the restore. To start a new, empty member here instead, delete {}.",
                    path, marker == outer ? outer : "the directory's contents"));
  }
  return {};
}

}  // namespace raft::service
