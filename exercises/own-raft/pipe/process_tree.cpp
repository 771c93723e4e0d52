#include "process_tree.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef __APPLE__
#include <libproc.h>
#include <mach/mach_time.h>
#else
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <array>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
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

Usage usage_of(pid_t process) {
  proc_taskinfo task{};
  if (::proc_pidinfo(process, PROC_PIDTASKINFO, 0, &task, sizeof task) != sizeof task) return {};
  mach_timebase_info_data_t tick{};
  ::mach_timebase_info(&tick);
  const std::uint64_t ticks = task.pti_total_user + task.pti_total_system;
  return {task.pti_resident_size, std::chrono::nanoseconds(ticks * tick.numer / tick.denom),
          task.pti_numrunning > 0};
}

}  // namespace

void adopt_orphans() {}

void kill_orphans() {}

#else

namespace {

namespace fs = std::filesystem;

fs::path directory_of(pid_t process) { return "/proc/" + std::to_string(process); }

std::vector<fs::path> threads_of(pid_t process) {
  std::vector<fs::path> threads;
  std::error_code gone;
  for (fs::directory_iterator thread(directory_of(process) / "task", gone);
       !gone && thread != fs::directory_iterator(); thread.increment(gone)) {
    threads.push_back(thread->path());
  }
  return threads;
}

std::vector<pid_t> children_of(pid_t parent) {
  std::vector<pid_t> children;
  for (const fs::path& thread : threads_of(parent)) {
    std::ifstream list(thread / "children");
    for (pid_t child = 0; list >> child;) children.push_back(child);
  }
  return children;
}

// The fields after the name, which may contain anything. Empty if the process has ended.
std::vector<std::string> stat_fields(const fs::path& directory) {
  std::string text;
  std::ifstream file(directory / "stat");
  std::getline(file, text, '\0');
  std::istringstream fields(text.substr(text.rfind(')') + 1));
  return {std::istream_iterator<std::string>(fields), {}};
}

bool is_busy(const fs::path& thread) {
  const std::vector<std::string> fields = stat_fields(thread);
  return !fields.empty() && (fields[0] == "R" || fields[0] == "D");
}

Usage usage_of(pid_t process) {
  constexpr std::size_t first_time = 11, last_time = 14, resident_pages = 21;
  const std::vector<std::string> fields = stat_fields(directory_of(process));
  if (fields.size() <= resident_pages) return {};
  long long ticks = 0;
  for (std::size_t i = first_time; i <= last_time; ++i) ticks += std::stoll(fields[i]);
  const auto page_size = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  return {std::stoull(fields[resident_pages]) * page_size,
          std::chrono::milliseconds(ticks * 1000 / ::sysconf(_SC_CLK_TCK)),
          std::ranges::any_of(threads_of(process), is_busy)};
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

Usage usage_below(pid_t parent) {
  Usage total;
  for (const pid_t child : children_of(parent)) {
    for (const Usage& part : {usage_of(child), usage_below(child)}) {
      total.resident_bytes += part.resident_bytes;
      total.cpu_time += part.cpu_time;
      total.is_busy = total.is_busy || part.is_busy;
    }
  }
  return total;
}

}  // namespace raft
