#include "raft/net/recovery.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <new>
#include <optional>
#include <system_error>
#include <utility>

#include "raft/directory/log_inventory.h"
#include "raft/directory/marker_file.h"
#include "raft/directory/recovery_plan.h"
#include "raft/directory/replica_directory.h"
#include "raft/directory/small_file.h"

namespace raft::net {
namespace {

namespace fs = std::filesystem;

// FileDisk::open() would create a missing directory, and reject one on a read-only file system.
std::expected<storage::Descriptor, std::string> lock_to_read(const std::string& path) {
  storage::Descriptor lock(::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (lock.open() && ::flock(lock.number(), LOCK_SH | LOCK_NB) == 0) return lock;
  if (errno == EWOULDBLOCK) {
    return std::unexpected("a replica is running in " + path + "; stop it first");
  }
  const std::string reason = std::generic_category().message(errno);
  return std::unexpected("cannot open the survivor's directory '" + path + "': " + reason);
}

using FileId = std::pair<dev_t, ino_t>;

// None if there is no such file, or if this process may not look for it.
std::expected<std::optional<FileId>, std::string> file_id(const fs::path& path) {
  struct stat found = {};
  if (::stat(path.c_str(), &found) == 0) return FileId{found.st_dev, found.st_ino};
  if (errno == ENOENT || errno == ENOTDIR || errno == EACCES) return std::nullopt;
  const std::string reason = std::generic_category().message(errno);
  return std::unexpected("cannot examine " + path.string() + ": " + reason);
}

// It compares files and not names, because links and mounts give a directory several paths.
// std::filesystem::weakly_canonical() would take an I/O error for a missing file.
std::expected<bool, std::string> is_within(const std::string& inner, const std::string& outer) {
  const auto wanted = file_id(outer);
  if (!wanted) return std::unexpected(wanted.error());
  fs::path path = fs::path(".") / inner;
  auto id = file_id(path);
  while (id && !*id && path.has_parent_path() && path.has_relative_path()) {
    path = path.parent_path();
    id = file_id(path);
  }
  // The root is its own parent.
  for (std::optional<FileId> below; id && *id && *id != below; id = file_id(path /= "..")) {
    if (*id == *wanted) return true;
    below = *id;
  }
  if (!id) return std::unexpected(id.error());
  return false;
}

// Locks the new directory, and marks it so that no new replica can start in it.
std::expected<storage::FileDisk, std::string> claim_directory(const std::string& path,
                                                              const std::string& old_directory) {
  for (const std::string& old : {old_directory, old_directory + "/" + replica_log_folder}) {
    const auto within = is_within(path, old);
    if (!within) return std::unexpected(within.error());
    if (!*within) continue;
    return std::unexpected("invalid options: directory must be a new one outside " + old_directory);
  }
  auto root = storage::FileDisk::open(path);
  if (!root) return std::unexpected(root.error().text);
  const auto log = open_subdirectory(path, *root, replica_log_folder);
  if (!log) return std::unexpected(log.error());
  auto works = plan_marking({path, &*root, log->get()});
  if (!works) return std::unexpected(works.error());
  const auto marked = perform_all(*std::move(works), *root);
  if (!marked) return std::unexpected(marked.error());
  return *std::move(root);
}

// The outer marker takes one system call, so it covers every failure of claim_directory(). It is
// optional, because the parent of a mount point is often read-only.
std::expected<storage::FileDisk, std::string> claim_under_marker(const std::string& path,
                                                                 const std::string& old_directory) {
  const std::string marker = marker_beside(path, recovering_file);
  const bool marked = create_marker(marker);
  auto root = claim_directory(path, old_directory);
  const bool has_replica = file_exists(path + "/" + replica_file).value_or(false);
  // An extra file among the survivor's segments would make its log unusable.
  const std::string old_log = old_directory + "/" + replica_log_folder;
  const bool keeps_marker = !root && !has_replica && !is_within(path, old_log).value_or(false);
  if (marked && !keeps_marker) ::unlink(marker.c_str());
  if (root || has_replica || (marked && keeps_marker && sync_marker(marker))) return root;
  return std::unexpected(root.error() + "\nDo not start a replica in " + path +
                         " until recover_cluster() has succeeded: it would be empty.");
}

std::expected<Survivor, std::string> read_old_directory(const std::string& path,
                                                        const ReplicaOptions& options) {
  const auto root = storage::FileDisk::open_to_read(path);
  if (!root) return std::unexpected(root.error().text);
  const auto log = open_subdirectory(path, *root, replica_log_folder);
  if (!log) return std::unexpected(log.error());
  return read_survivor({path, &*root, log->get()}, options);
}

std::expected<void, std::string> write_new_directory(const Survivor& survivor,
                                                     const ReplicaOptions& options,
                                                     storage::FileDisk& root) {
  const std::string& path = options.directory;
  const auto found_log = open_subdirectory(path, root, replica_log_folder);
  if (!found_log) return std::unexpected(found_log.error());
  auto plan = plan_recovery(survivor, {path, &root, found_log->get()}, to_log_settings(options));
  if (!plan) return std::unexpected(plan.error());
  if (auto begun = perform_all(std::move(plan->begin), root); !begun) return begun;
  auto log = storage::FileDisk::open(path + "/" + replica_log_folder);
  if (!log) return std::unexpected(log.error().text);
  if (auto copied = perform_all(std::move(plan->copy), *log); !copied) return copied;
  return perform_all(std::move(plan->commit), root);
}

}  // namespace

std::expected<RecoveredLog, std::string> recover_cluster(const std::string& old_directory,
                                                         const ReplicaOptions& options) try {
  if (options.directory.empty()) {
    return std::unexpected("invalid options: directory must not be empty");
  }
  // This comes first, so that no later error leaves a directory that starts as a new replica.
  auto root = claim_under_marker(options.directory, old_directory);
  if (!root) return std::unexpected(root.error());
  const auto lock = lock_to_read(old_directory);
  if (!lock) return std::unexpected(lock.error());
  const auto survivor = read_old_directory(old_directory, options);
  if (!survivor) return std::unexpected(survivor.error());
  const auto written = write_new_directory(*survivor, options, *root);
  if (!written) return std::unexpected(written.error());
  const LogPosition last = survivor->saved.log.last();
  return RecoveredLog{.last_term = last.term.value, .last_index = last.index.value};
} catch (const std::bad_alloc&) {
  return std::unexpected("not enough memory to copy " + old_directory +
                         "; free some memory, and call recover_cluster() again");
}

}  // namespace raft::net
