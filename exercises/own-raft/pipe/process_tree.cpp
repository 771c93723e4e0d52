#include "process_tree.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef __APPLE__
#include <libproc.h>
#else
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <array>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <string>
#include <system_error>
#include <vector>

namespace raft {

#ifdef __APPLE__

namespace {

std::vector<pid_t> children_of(pid_t parent) {
  std::array<pid_t, 1024> children{};
  const int bytes = ::proc_listpids(PROC_PPID_ONLY, static_cast<std::uint32_t>(parent),
                                    children.data(), sizeof children);
  const std::size_t count = static_cast<std::size_t>(std::max(bytes, 0)) / sizeof(pid_t);
  return {children.data(), children.data() + count};
}

std::uint64_t resident_bytes_of(pid_t process) {
  proc_taskinfo task{};
  const int bytes = ::proc_pidinfo(process, PROC_PIDTASKINFO, 0, &task, sizeof task);
  return bytes == sizeof task ? task.pti_resident_size : 0;
}

}  // namespace

void adopt_orphans() {}

void kill_orphans() {}

#else

namespace {

std::vector<pid_t> children_of(pid_t parent) {
  namespace fs = std::filesystem;
  std::vector<pid_t> children;
  std::error_code gone;
  for (fs::directory_iterator thread("/proc/" + std::to_string(parent) + "/task", gone);
       !gone && thread != fs::directory_iterator(); thread.increment(gone)) {
    std::ifstream list(thread->path() / "children");
    for (pid_t child = 0; list >> child;) children.push_back(child);
  }
  return children;
}

std::uint64_t resident_bytes_of(pid_t process) {
  std::uint64_t mapped_pages = 0, resident_pages = 0;
  std::ifstream("/proc/" + std::to_string(process) + "/statm") >> mapped_pages >> resident_pages;
  return resident_pages * static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
}

// Returns whether there were any. Unlike children_of(), it does not allocate.
bool kill_children() {
  std::array<char, 4096> list{};
  const int file = ::open("/proc/thread-self/children", O_RDONLY);
  if (file < 0) return false;
  // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): the lock is a forked copy
  const ssize_t size = ::read(file, list.data(), list.size());
  ::close(file);
  if (size <= 0) return false;
  const char* const end = list.data() + size;
  for (const char* next = list.data(); next < end;) {
    pid_t child = 0;
    next = std::from_chars(next, end, child).ptr;
    if (next == end) break;  // the buffer may have cut this number short
    if (child > 0) ::kill(child, SIGKILL);
    ++next;
  }
  return true;
}

}  // namespace

void adopt_orphans() { ::prctl(PR_SET_CHILD_SUBREAPER, 1); }

void kill_orphans() {
  while (kill_children()) ::wait(nullptr);
}

#endif

std::uint64_t resident_bytes_below(pid_t parent) {
  std::uint64_t total = 0;
  for (const pid_t child : children_of(parent)) {
    total += resident_bytes_of(child) + resident_bytes_below(child);
  }
  return total;
}

}  // namespace raft
