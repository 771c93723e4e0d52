#include "raft/directory/marker_file.h"

#include <fcntl.h>

#include <cerrno>
#include <filesystem>
#include <system_error>

#include "raft/storage/file_disk.h"
#include "raft/storage/file_disk_system.h"

namespace raft::net {

std::string marker_beside(const std::string& directory, std::string_view suffix) {
  return directory.substr(0, directory.find_last_not_of('/') + 1) + "." + std::string(suffix);
}

bool create_marker(const std::string& marker) {
  const storage::Descriptor file(
      ::open(marker.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  return file.open() || errno == EEXIST;
}

bool sync_marker(const std::string& marker) {
  const std::filesystem::path parent = std::filesystem::path(marker).remove_filename() / ".";
  const storage::Descriptor opened(::open(parent.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return opened.open() && storage::sync_directory_entries(opened.number());
}

std::expected<bool, std::string> file_exists(const std::string& path) {
  std::error_code error;
  const bool exists = std::filesystem::exists(path, error);
  if (!error || error == std::errc::filename_too_long) return exists;
  return std::unexpected("cannot check whether " + path + " exists: " + error.message());
}

}  // namespace raft::net
