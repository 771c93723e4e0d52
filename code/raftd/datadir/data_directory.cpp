#include "raftd/datadir/data_directory.h"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>

#include "raft/directory/incarnations_file.h"
#include "raft/directory/log_inventory.h"
#include "raft/directory/marker_file.h"
#include "raft/storage/snapshot_file.h"
#include "raftd/datadir/directories.h"
#include "raftd/datadir/migration_hint.h"
#include "raftd/datadir/restore_marker.h"
#include "raftd/datadir/small_file.h"

namespace raft::service {
namespace {

using net::incarnations_file;
using net::inventory_file;
using net::LogDirectory;
using Inventory = net::LogInventory;
using Mismatch = net::FileMismatch;

// "log", "log-2", ...
bool is_log_directory(std::string_view name) {
  constexpr std::string_view prefix = "log-";
  if (!name.starts_with(prefix) || name == prefix) return name == "log";
  return name.find_first_not_of("0123456789", prefix.size()) == std::string_view::npos;
}

std::expected<bool, std::string> has_later_snapshot(const std::string& log) {
  const auto disk = storage::FileDisk::open_to_read(log);
  if (!disk) return std::unexpected(disk.error().text);
  const auto names = disk->list();
  if (!names) return std::unexpected(names.error().text);
  return std::ranges::any_of(
      *names, [](const std::string& name) { return storage::snapshot_index(name) > LogIndex{1}; });
}

enum class Usage : std::uint8_t { unused, interrupted_restore, member };

std::expected<Usage, std::string> usage_of(const std::string& path, const storage::FileDisk& disk) {
  const auto names = disk.list();
  if (!names) return std::unexpected(names.error().text);
  Usage usage = Usage::unused;
  for (const std::string& name : *names) {
    if (name == "identity" || name == incarnations_file || name == inventory_file ||
        name == net::starts_file) {
      return Usage::member;
    }
    if (!is_log_directory(name)) continue;
    const auto log = net::inspect_log(path, disk, name);
    if (!log) return std::unexpected(log.error());
    // A restore writes only the directory `log`, and its snapshot has index 1.
    if (log->was_written() || (!log->empty && name != "log")) return Usage::member;
    const auto later = has_later_snapshot(path + "/" + name);
    if (!later) return std::unexpected(later.error());
    if (*later) return Usage::member;
    if (!log->empty) usage = Usage::interrupted_restore;
  }
  if (auto checked = net::check_not_a_log(path, disk); !checked) {
    return std::unexpected(checked.error());
  }
  const auto is_etcds = is_etcd_directory(path);
  if (!is_etcds) return std::unexpected(is_etcds.error());
  if (!*is_etcds) return usage;
  return std::unexpected(path + " is an etcd data directory, which raftd cannot read.\n" +
                         "Use another --data-dir. " + migration_hint);
}

// Everything that the checks compare.
struct DirectoryContents {
  Identity identity = {};
  net::Incarnations incarnations = {};  // empty: there is no such file
  std::optional<Inventory> inventory = {};
  LogDirectory log = {};
};

// The directory is new or in format 1, unless the manifest shows that a member has run here.
std::optional<Mismatch> check_without_inventory(const DirectoryContents& found) {
  if (found.log.synced().segment != 0) return Mismatch{inventory_file, "this file is missing"};
  if (found.log.has_segments && found.incarnations.empty()) {
    return Mismatch{incarnations_file, "this file is missing"};
  }
  const bool had_log = found.incarnations.knows_peers(found.identity.incarnation_key()) ||
                       found.identity.earlier_logs > 0;
  if (had_log && !found.log.exists) return Mismatch{found.log.name, "this directory is missing"};
  return std::nullopt;
}

std::optional<Mismatch> check_identity(const DirectoryContents& found, const Inventory& inventory) {
  const std::uint32_t earlier_logs = found.identity.earlier_logs;
  if (earlier_logs < inventory.earlier_logs) {
    return Mismatch{"identity", "this file is a copy from before --force-new-cluster"};
  }
  // --force-new-cluster replaces the identity first, and the inventory before the new log is used.
  if (earlier_logs > inventory.earlier_logs && found.log.has_segments) {
    return Mismatch{inventory_file, "this file is a copy from before --force-new-cluster"};
  }
  if (earlier_logs == inventory.earlier_logs && found.identity.owner() != inventory.owner) {
    return Mismatch{"identity", "this file and 'inventory' belong to different members"};
  }
  return std::nullopt;
}

std::optional<Mismatch> find_mismatch(const DirectoryContents& found) {
  if (!found.inventory) return check_without_inventory(found);
  if (auto mismatch = check_identity(found, *found.inventory)) return mismatch;
  if (auto older = net::check_incarnations(found.incarnations, *found.inventory)) return older;
  // After --force-new-cluster, the inventory still describes the previous log.
  if (found.identity.earlier_logs != found.inventory->earlier_logs) {
    return net::check_log(found.log, 0, 0);
  }
  return net::check_log(found.log, found.inventory->segment, found.inventory->offset);
}

std::unexpected<std::string> reject(const std::string& path, const Mismatch& mismatch) {
  return std::unexpected(net::describe_mismatch(path, mismatch));
}

std::expected<std::optional<DirectoryContents>, std::string> read_and_check(
    const std::string& path, const storage::FileDisk& disk) {
  auto read = read_identity(disk);
  if (!read) return std::unexpected(path + ": " + read.error());
  std::optional<Identity>& identity = *read;
  if (!identity) {
    const auto usage = usage_of(path, disk);
    if (!usage) return std::unexpected(usage.error());
    if (*usage == Usage::member) return reject(path, {"identity", "this file is missing"});
    if (auto checked = check_no_restore_began(path); !checked) {
      return std::unexpected(checked.error());
    }
    if (*usage == Usage::unused) return std::nullopt;
    return std::unexpected(path +
                           "/identity: this file is missing, and the log has no segment\nNothing "
                           "was changed. If 'raftd snapshot restore' was interrupted, repeat it.");
  }
  // The inventory is written last, so reading it first is safe while the member runs.
  auto inventory = net::read_log_inventory(disk);
  if (!inventory) return std::unexpected(path + ": " + inventory.error());
  auto known = net::read_incarnations(disk);
  if (!known) return std::unexpected(path + ": " + known.error());
  auto log = net::inspect_log(path, disk, identity->log_folder());
  if (!log) return std::unexpected(log.error());
  DirectoryContents found{.identity = *std::move(identity),
                          .incarnations = *std::move(known),
                          .inventory = *std::move(inventory),
                          .log = *std::move(log)};
  if (const auto mismatch = find_mismatch(found)) return reject(path, *mismatch);
  return found;
}

}  // namespace

std::expected<storage::FileDisk, std::string> open_data_directory(const std::string& path) {
  if (auto created = create_parent_directories(path); !created) {
    return std::unexpected(created.error() + "; create it, or use another --data-dir");
  }
  auto disk = storage::FileDisk::open(path);
  if (!disk) return std::unexpected(disk.error().text);
  return *std::move(disk);
}

std::expected<std::optional<Identity>, std::string> check_data_directory(
    const std::string& path, const storage::FileDisk& disk) {
  auto checked = read_and_check(path, disk);
  if (!checked) return std::unexpected(checked.error());
  std::optional<DirectoryContents>& found = *checked;
  if (!found) return std::nullopt;
  return std::move(found->identity);
}

std::expected<void, std::string> update_inventory(const std::string& path,
                                                  storage::FileDisk& disk) {
  const auto checked = read_and_check(path, disk);
  if (!checked) return std::unexpected(checked.error());
  const std::optional<DirectoryContents>& found = *checked;
  if (!found) return reject(path, {"identity", "this file is missing"});
  auto log = storage::FileDisk::open(path + "/" + found->log.name);
  if (!log) return std::unexpected(log.error().text);
  if (auto synced = net::sync_log_directory(found->log, found->identity.owner(), *log); !synced) {
    return synced;
  }
  if (auto synced = perform_all({storage::SyncDirectory{}}, disk); !synced) return synced;
  return net::write_log_inventory({.owner = found->identity.owner(),
                                   .earlier_logs = found->identity.earlier_logs,
                                   .segment = found->log.synced().segment,
                                   .offset = found->log.synced().offset,
                                   .incarnations = found->incarnations.encode()},
                                  disk);
}

std::expected<std::unique_ptr<net::RecordFiles>, std::string> open_records(const Identity& identity,
                                                                           storage::FileDisk disk) {
  const auto names = disk.list();
  if (!names) return std::unexpected(names.error().text);
  // --force-new-cluster may have been interrupted just after it replaced the identity.
  const auto inventory = net::read_log_inventory(disk);
  if (!inventory) return std::unexpected(inventory.error());
  if (*inventory && (*inventory)->earlier_logs != identity.earlier_logs) {
    const auto forgotten = net::forget_peers(identity.incarnation_key(), disk);
    if (!forgotten) return std::unexpected(forgotten.error());
  }
  const bool new_log = std::ranges::count(*names, identity.log_folder()) == 0;
  return net::RecordFiles::open(
      {.cluster = identity.book.cluster(), .self = identity.incarnation_key(), .new_log = new_log},
      std::move(disk));
}

// The last name catches a path that points at etcd's subdirectory `member`.
std::expected<bool, std::string> is_etcd_directory(const std::string& path) {
  for (const char* name : {"/member/wal", "/member/snap", "/snap/db"}) {
    const auto found = net::file_exists(path + name);
    if (!found || *found) return found;
  }
  return false;
}

std::expected<bool, std::string> contains_member(const std::string& path,
                                                 const storage::FileDisk& disk) {
  const auto usage = usage_of(path, disk);
  if (!usage) return std::unexpected(usage.error());
  return *usage == Usage::member;
}

}  // namespace raft::service
