#pragma once

#include "raft/storage/disk.h"

/// Returns the disk operations, in order, that atomically replace the contents of "promises".
/// @param bytes  the new contents, which have the same size as the old
inline std::vector<raft::storage::DiskWork> save(const std::string& bytes) {
  using namespace raft::storage;
  return {
      Write{.file = "promises", .offset = 0, .bytes = bytes},
      Sync{"promises"},
  };
}
