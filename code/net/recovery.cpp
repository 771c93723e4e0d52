#include "net/recovery.h"

#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>
#include <filesystem>
#include <system_error>
#include <utility>

#include "net/log_inventory.h"
#include "net/recovery_plan.h"
#include "net/replica_directory.h"
#include "net/small_file.h"

namespace raft::net {
namespace {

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

// It compares files and not names, because links and mounts give a directory several paths.
bool is_within(const std::string& inner, const std::string& outer) {
  namespace fs = std::filesystem;
  std::error_code missing;
  fs::path path = fs::weakly_canonical(fs::absolute(inner, missing), missing);
  for (; path.has_relative_path(); path = path.parent_path()) {
    if (fs::equivalent(path, outer, missing)) return true;
  }
  return false;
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
                                                     const ReplicaOptions& options) {
  const std::string& path = options.directory;
  auto root = storage::FileDisk::open(path);
  if (!root) return std::unexpected(root.error().text);
  const auto found_log = open_subdirectory(path, *root, replica_log_folder);
  if (!found_log) return std::unexpected(found_log.error());
  auto plan = plan_recovery(survivor, {path, &*root, found_log->get()}, to_log_settings(options));
  if (!plan) return std::unexpected(plan.error());
  if (auto begun = perform_all(std::move(plan->begin), *root); !begun) return begun;
  auto log = storage::FileDisk::open(path + "/" + replica_log_folder);
  if (!log) return std::unexpected(log.error().text);
  if (auto copied = perform_all(std::move(plan->copy), *log); !copied) return copied;
  return perform_all(std::move(plan->commit), *root);
}

}  // namespace

std::expected<RecoveredLog, std::string> recover_cluster(const std::string& old_directory,
                                                         const ReplicaOptions& options) {
  const auto lock = lock_to_read(old_directory);
  if (!lock) return std::unexpected(lock.error());
  if (is_within(options.directory, old_directory) ||
      is_within(options.directory, old_directory + "/" + replica_log_folder)) {
    return std::unexpected("invalid options: directory must be a new one outside " + old_directory);
  }
  const auto survivor = read_old_directory(old_directory, options);
  if (!survivor) return std::unexpected(survivor.error());
  const auto written = write_new_directory(*survivor, options);
  if (!written) return std::unexpected(written.error());
  const LogPosition last = survivor->saved.log.last();
  return RecoveredLog{.last_term = last.term.value, .last_index = last.index.value};
}

}  // namespace raft::net
