#pragma once

#include "raft/storage/disk.h"

/// Returns the disk operations, in order, that atomically replace the contents of "promises".
/// @param bytes  the new contents, which have the same size as the old
inline std::vector<raft::storage::DiskWork> save(const std::string& bytes) {
  using namespace raft::storage;
  if (bytes.size() <= sector_size) {  // The disk writes one sector atomically.
    return {Write{.file = "promises", .offset = 0, .bytes = bytes}, Sync{"promises"}};
  }
  return {
      Create{.file = "promises.new", .size = bytes.size()},
      Write{.file = "promises.new", .offset = 0, .bytes = bytes},
      Sync{"promises.new"},
      Rename{.file = "promises.new", .to = "promises"},
      SyncDirectory{},
  };
}
