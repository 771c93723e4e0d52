#include "tools/portability/fake_macos.h"

#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

#include "tools/portability/fake_macos/fcntl.h"
#include "tools/portability/fake_macos/libproc.h"
#include "tools/portability/fake_macos/mach-o/dyld.h"

FakeMacos fake_macos;

int fake_fcntl(int descriptor, int command, fstore_t* request) {
  errno = fake_macos.file_error;
  if (errno != 0) return -1;
  if (command == F_FULLFSYNC) {
    const std::string link = "/proc/self/fd/" + std::to_string(descriptor);
    fake_macos.fully_synced.push_back(std::filesystem::read_symlink(link));
    return 0;
  }
  if (command == F_PREALLOCATE && request->fst_posmode == F_PEOFPOSMODE &&
      request->fst_offset == 0) {
    fake_macos.reserved_bytes += request->fst_length;  // the file's size stays the same
    return 0;
  }
  errno = EINVAL;
  return -1;
}

int proc_listpids(std::uint32_t type, std::uint32_t parent, void* buffer, int size) {
  if (type != PROC_PPID_ONLY) return 0;
  const std::string id = std::to_string(parent);
  std::ifstream children("/proc/" + id + "/task/" + id + "/children");
  constexpr int pid_size = sizeof(pid_t);
  int count = 0;
  for (pid_t child = 0; count < size / pid_size && children >> child; ++count) {
    static_cast<pid_t*>(buffer)[count] = child;
  }
  return count * pid_size;
}

int proc_pidinfo(int process, int flavor, std::uint64_t, void* buffer, int size) {
  if (flavor != PROC_PIDTASKINFO || size != sizeof(proc_taskinfo)) return 0;
  std::ifstream pages("/proc/" + std::to_string(process) + "/statm");
  std::uint64_t mapped = 0, resident = 0;
  if (!(pages >> mapped >> resident)) return 0;
  const auto page_size = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  static_cast<proc_taskinfo*>(buffer)->pti_resident_size = resident * page_size;
  return size;
}

int _NSGetExecutablePath(char* buffer, std::uint32_t* size) {
  const std::string& path = fake_macos.executable_path;
  if (*size <= path.size()) {
    *size = static_cast<std::uint32_t>(path.size() + 1);
    return -1;
  }
  std::memcpy(buffer, path.c_str(), path.size() + 1);
  return 0;
}
