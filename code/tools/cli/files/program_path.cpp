// POSIX has no call that returns the path of the running program.

#include <cstdint>
#include <string>
#include <system_error>

#ifdef __APPLE__
#include <mach-o/dyld.h>
#endif

#include "tools/cli/files/installation.h"

namespace raft {

std::filesystem::path program_path() {
  std::error_code ignored;
#ifdef __APPLE__
  std::uint32_t size = 0;
  ::_NSGetExecutablePath(nullptr, &size);
  std::string path(size, '\0');
  if (::_NSGetExecutablePath(path.data(), &size) != 0) return {};
  return std::filesystem::canonical(path.c_str(), ignored);  // it may be a symbolic link
#else
  return std::filesystem::read_symlink("/proc/self/exe", ignored);
#endif
}

}  // namespace raft
