#pragma once
/// @file
/// Small files that are read whole and replaced whole, on any disk.

#include <algorithm>
#include <expected>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/storage/disk.h"

namespace raft::storage {

/// @return its bytes; none if there is no such file; or why it cannot be read
inline std::expected<std::optional<std::string>, std::string> read_whole_file(
    const std::string& name, const DiskReader& disk) {
  const auto names = disk.list();
  if (!names) return std::unexpected(names.error().text);
  if (std::ranges::count(*names, name) == 0) return std::nullopt;
  const auto size = disk.size(name);
  if (!size) return std::unexpected(size.error().text);
  auto bytes = disk.read(name, 0, *size);
  if (!bytes) return std::unexpected(bytes.error().text);
  return *std::move(bytes);
}

/// The name under which a file is written before it replaces `name`.
inline std::string temporary_name(const std::string& name) { return name + ".tmp"; }

/// The operations that durably replace a file. A crash leaves the old bytes or the new ones.
/// @param names  the files in the directory
inline std::vector<DiskWork> replace_whole_file(const std::string& name, const std::string& bytes,
                                                const std::vector<std::string>& names) {
  const std::string temporary = temporary_name(name);
  std::vector<DiskWork> works;
  if (std::ranges::count(names, temporary) != 0) works.emplace_back(Remove{temporary});
  works.emplace_back(Create{temporary, bytes.size()});
  works.emplace_back(Write{temporary, 0, bytes});
  works.emplace_back(Sync{temporary});
  works.emplace_back(Rename{temporary, name});
  works.emplace_back(SyncDirectory{});
  return works;
}

}  // namespace raft::storage
