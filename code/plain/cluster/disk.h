#pragma once
// Replaces a file atomically.

#include "files.h"

namespace plain {
// After a crash, the file has either all of its old contents or all of the new ones.
inline void replace_file(Disk& disk, const std::string& name, const std::string& contents) {
  disk.create(name + ".new");
  disk.write(contents);
  disk.sync();  // rule: sync-before-rename
  disk.rename(name);
  disk.sync_directory();  // rule: sync-directory
}
}  // namespace plain
