#include "raft/storage/file_disk_system.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

namespace raft::storage {

#ifdef __APPLE__

// On macOS, fsync leaves the data in the drive's cache, so it is no fallback if this fails.
bool sync_file_data(int descriptor) { return ::fcntl(descriptor, F_FULLFSYNC) == 0; }

bool sync_directory_entries(int descriptor) { return sync_file_data(descriptor); }

bool allocate_file_space(int descriptor, std::uint64_t bytes) {
  fstore_t request = {};
  request.fst_flags = F_ALLOCATEALL;
  request.fst_posmode = F_PEOFPOSMODE;
  request.fst_length = static_cast<off_t>(bytes);
  // Where the file system can't reserve blocks, a later write reports the full disk.
  if (::fcntl(descriptor, F_PREALLOCATE, &request) != 0 && errno != ENOTSUP) return false;
  return ::ftruncate(descriptor, request.fst_length) == 0;
}

#else

bool sync_file_data(int descriptor) { return ::fdatasync(descriptor) == 0; }

bool sync_directory_entries(int descriptor) { return ::fsync(descriptor) == 0; }

bool allocate_file_space(int descriptor, std::uint64_t bytes) {
  errno = ::posix_fallocate(descriptor, 0, static_cast<off_t>(bytes));
  return errno == 0;
}

#endif

}  // namespace raft::storage
