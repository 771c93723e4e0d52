#pragma once
/// @file
/// The operations on a process's descendants that POSIX lacks, for Linux and macOS.

#include <sys/types.h>

#include <cstdint>

namespace raft {

/// On Linux, makes this process the parent of its orphaned descendants, so that it can also find
/// those that left their process group. macOS cannot do that. Async-signal-safe.
void adopt_orphans();

/// Kills and reaps all descendants of a single-threaded process that has called adopt_orphans(). It
/// does nothing on macOS. Async-signal-safe.
void kill_orphans();

/// The resident memory of all descendants of `parent`, in bytes. Thread-safe.
std::uint64_t resident_bytes_below(pid_t parent);

}  // namespace raft
