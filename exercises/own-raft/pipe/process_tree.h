#pragma once
/// @file
/// The operations on a process's descendants that POSIX lacks, for Linux and macOS.

#include <sys/types.h>

#include <chrono>
#include <cstdint>

namespace raft {

/// On Linux, makes this process the parent of its orphaned descendants, so that it can also find
/// those that left their process group. macOS cannot do that. Async-signal-safe.
void adopt_orphans();

/// Kills and reaps all descendants of a single-threaded process that has called adopt_orphans(). It
/// does nothing on macOS. Async-signal-safe.
void kill_orphans();

struct Usage {
  std::uint64_t resident_bytes = 0;
  std::chrono::nanoseconds cpu_time{};  ///< on Linux, it includes that of reaped children
  bool is_busy = false;  ///< a thread is running, or is waiting for a core or (on Linux) the disk
};

/// The total of all descendants of `parent`. Thread-safe.
Usage usage_below(pid_t parent);

}  // namespace raft
