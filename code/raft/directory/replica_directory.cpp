#include "raft/directory/replica_directory.h"

#include <cstdint>
#include <random>
#include <utility>

#include "raft/directory/incarnations_file.h"
#include "raft/directory/log_inventory.h"
#include "raft/directory/marker_file.h"
#include "raft/directory/replica_files.h"
#include "raft/directory/small_file.h"
#include "raft/directory/verdict_file.h"
#include "raft/replica/replica_admission.h"
#include "raft/replica/replica_membership.h"

namespace raft::net {
namespace {

std::expected<void, std::string> check_owner(const DirectoryView& directory,
                                             const storage::LogOwner& stored,
                                             const storage::LogOwner& owner) {
  if (stored == owner) return check_files(directory, owner);
  if (stored.cluster != owner.cluster) {
    return std::unexpected(directory.path +
                           ": the directory was created with another cluster name");
  }
  return std::unexpected(directory.path + ": the directory belongs to replica " +
                         std::to_string(stored.member) + "; give each replica its own directory");
}

std::expected<void, std::string> check_no_recovery_began(const std::string& path) {
  const std::string marker = marker_beside(path, recovering_file);
  const auto marked = file_exists(marker);
  if (!marked) return std::unexpected(marked.error());
  if (*marked) return std::unexpected(describe_unfinished_recovery(path, marker));
  return {};
}

// Fails if the file is missing, or is an older copy than the inventory records.
std::expected<Incarnations, std::string> read_latest_incarnations(const std::string& path,
                                                                  const storage::FileDisk& root) {
  auto known = read_incarnations(root);
  if (!known) return std::unexpected(path + ": " + known.error());
  const auto inventory = read_log_inventory(root);
  if (!inventory) return std::unexpected(path + ": " + inventory.error());
  const auto mismatch = check_incarnations(*known, inventory->value_or(LogInventory{}));
  if (mismatch) return std::unexpected(describe_mismatch(path, *mismatch));
  return known;
}

// The file `replica` is written last, so it proves that a log has existed.
std::expected<void, std::string> create_files(const std::string& path, storage::FileDisk& root,
                                              const ReplicaIdentity& identity) {
  if (auto checked = check_no_recovery_began(path); !checked) return checked;
  auto log = storage::FileDisk::open(path + "/" + replica_log_folder);
  if (!log) return std::unexpected(log.error().text);
  if (auto created = sync_log_directory({}, identity.owner, *log); !created) return created;
  if (auto synced = perform_all({storage::SyncDirectory{}}, root); !synced) return synced;
  return replace_small_file(replica_file, encode_identity(identity), root);
}

std::expected<std::unique_ptr<RecordFiles>, std::string> open_records(const ReplicaOptions& options,
                                                                      const Configuration& initial,
                                                                      storage::FileDisk root) {
  const RecordOwner owner{.cluster = owner_of(options).cluster,
                          .self = member_of(options.id),
                          .origin = initial_checksum(initial)};
  auto files = RecordFiles::open(owner, std::move(root));
  if (!files || !options.join) return files;
  // A recovery stores an origin of its own.
  const Incarnations& known = (*files)->records().numbers;
  const bool recovered = owner.origin != 0 && known.find(Incarnations::origin) != owner.origin;
  if (!recovered || known.knows_peers(owner.self)) return files;
  return std::unexpected(
      "recover_cluster() made this directory a cluster of its own, so it cannot join another. To "
      "join, use an empty directory. To run the recovered cluster, set join to false");
}

}  // namespace

storage::LogSettings to_log_settings(const ReplicaOptions& options) {
  std::random_device device;
  return {.owner = owner_of(options),
          .segment_size = std::uint64_t{8} << 20,  // a larger batch gets a larger segment
          .salt = std::uint64_t{device()} << 32 | device()};
}

std::expected<ReplicaDirectory, std::string> ReplicaDirectory::open(const ReplicaOptions& options,
                                                                    const Configuration& initial) {
  const std::string& path = options.directory;
  const storage::LogOwner owner = owner_of(options);
  auto root = storage::FileDisk::open(path);
  if (!root) return std::unexpected(root.error().text);
  const auto found_log = open_subdirectory(path, *root, replica_log_folder);
  if (!found_log) return std::unexpected(found_log.error());
  const DirectoryView directory{path, &*root, found_log->get()};
  const auto stored = read_identity(directory);
  if (!stored) return std::unexpected(stored.error());
  if (auto sound = check_no_verdict(path, *root); !sound) return std::unexpected(sound.error());
  const ReplicaIdentity identity = stored->value_or(ReplicaIdentity{owner, initial});
  const auto ready = stored->has_value() ? check_owner(directory, identity.owner, owner)
                                         : create_files(path, *root, identity);
  if (!ready) return std::unexpected(ready.error());
  auto log = storage::FileDisk::open(path + "/" + replica_log_folder);
  if (!log) return std::unexpected(log.error().text);
  auto records = open_records(options, identity.initial, *std::move(root));
  if (!records) return std::unexpected(path + ": " + records.error());
  return ReplicaDirectory{*std::move(records), *std::move(log), identity.initial};
}

// The check keeps the record from going back if files were replaced while the replica ran.
std::expected<void, std::string> record_log_end(const std::string& path,
                                                const storage::LogOwner& owner,
                                                storage::FileDisk& root, storage::FileDisk& log) {
  if (auto checked = check_files({path, &root, &log}, owner); !checked) return checked;
  const auto known = read_latest_incarnations(path, root);
  if (!known) return std::unexpected(known.error());
  const auto found = inspect_log(path, &log, replica_log_folder);
  if (!found) return std::unexpected(found.error());
  if (auto synced = sync_log_directory(*found, owner, log); !synced) return synced;
  const storage::BatchEnd end = found->synced();
  return write_log_inventory({.owner = owner,
                              .segment = end.segment,
                              .offset = end.offset,
                              .incarnations = known->encode()},
                             root);
}

}  // namespace raft::net
