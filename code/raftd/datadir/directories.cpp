#include "raftd/datadir/directories.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include "raft/storage/file_disk.h"

namespace raft::service {
namespace {

std::unexpected<std::string> directory_error(const char* verb, const std::filesystem::path& path) {
  const std::string reason = std::generic_category().message(errno);
  return std::unexpected(
      fmt::format("cannot {} the directory {}: {}", verb, path.string(), reason));
}

}  // namespace

std::expected<void, std::string> sync_parent_directory(const std::filesystem::path& path) {
  const std::filesystem::path parent = path.has_parent_path() ? path.parent_path() : ".";
  const storage::Descriptor opened(::open(parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (opened.open() && ::fsync(opened.number()) == 0) return {};
  return directory_error("sync", parent);
}

std::expected<void, std::string> create_parent_directories(const std::filesystem::path& path) {
  std::filesystem::path ancestor;
  for (const auto& name : (path.has_filename() ? path : path.parent_path()).parent_path()) {
    ancestor /= name;
    if (::access(ancestor.c_str(), F_OK) == 0) continue;
    // Another member may be creating it, too.
    if (::mkdir(ancestor.c_str(), 0700) != 0 && errno != EEXIST) {
      return directory_error("create", ancestor);
    }
    if (auto synced = sync_parent_directory(ancestor); !synced) return synced;
  }
  return {};
}

}  // namespace raft::service
