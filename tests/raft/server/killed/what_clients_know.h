#pragma once
/// @file
/// What the clients know. They live on when the servers' process dies: this stands in memory that
/// the processes share, which the first of them keeps, and a client knows its answer from the
/// moment on at which the server says it.

#include <sys/mman.h>

#include <array>
#include <cstdint>
#include <new>

#include "raft/core/ensure.h"

namespace raft::killed {

/// What is known of a command, which adds 1 to a key that no other command names.
enum class Fate : std::uint8_t {
  open,         ///< it was sent, and no answer came: executed once, or never
  executed,     ///< the client was told so, or it was found when all servers agreed
  turned_away,  ///< it will never be executed
};

struct WhatClientsKnow {
  static constexpr std::uint64_t most_commands = std::uint64_t{1} << 20;

  std::uint64_t commands = 0;  ///< that were sent: 1, 2, ...
  std::array<Fate, most_commands + 1> fates = {};

  // What has happened, to be told at the end.
  std::uint64_t answered = 0;
  std::uint64_t failures_of_one = 0;  ///< servers that were lost while the others went on
  std::uint64_t comparisons = 0;      ///< of three servers that had agreed
  std::uint64_t disk_operations = 0;
  std::uint64_t snapshots_made = 0;
  std::uint64_t snapshots_given = 0;  // and installed by who got them
};

/// Shared with every process that is forked from now on, and never given back.
inline WhatClientsKnow& shared_by_processes() {
  void* const memory = ::mmap(nullptr, sizeof(WhatClientsKnow), PROT_READ | PROT_WRITE,
                              MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  ensure(memory != MAP_FAILED, "memory for what the clients know");
  return *new (memory) WhatClientsKnow;
}

}  // namespace raft::killed
