#pragma once
/// @file
/// Files beside the log that are read whole and replaced whole.

#include <expected>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/storage/disk.h"
#include "raft/storage/file_disk.h"
#include "raft/storage/whole_file.h"

namespace raft::net {

/// Performs the operations in order, and returns the first error.
inline std::expected<void, std::string> perform_all(std::vector<storage::DiskWork> works,
                                                    storage::FileDisk& disk) {
  storage::DiskOperations operations;
  for (storage::DiskWork& work : works) operations.push_back({0, std::move(work)});
  for (const storage::DiskCompletion& done : disk.perform(operations)) {
    if (done.error) return std::unexpected(done.error->text);
  }
  return {};
}

/// @return its bytes; none, if there is no such file; or why it cannot be read
inline std::expected<std::optional<std::string>, std::string> read_small_file(
    const std::string& name, const storage::FileDisk& disk) {
  return storage::read_whole_file(name, disk);
}

/// Durable when this returns. A crash before that leaves the old bytes or the new ones.
inline std::expected<void, std::string> replace_small_file(const std::string& name,
                                                           const std::string& bytes,
                                                           storage::FileDisk& disk) {
  const auto names = disk.list();
  if (!names) return std::unexpected(names.error().text);
  return perform_all(storage::replace_whole_file(name, bytes, *names), disk);
}

}  // namespace raft::net
