#pragma once
/// @file
/// The events of log compaction, and the state of a snapshot that a follower is receiving.

#include <cstdint>
#include <tuple>

#include "raft/core/snapshot.h"

namespace raft {

/// The driver has made this snapshot, and it is durable.
struct SnapshotTaken {
  Snapshot snapshot;
};

/// The driver has found that the file of the latest snapshot is corrupt. It will take a new
/// snapshot, possibly at the same index.
struct SnapshotCorrupt {};

/// This server's snapshot has taken the place of the one before, and of a part of the log.
struct Compacted {};

/// The snapshot of another server has taken the place of this one's log and state.
struct SnapshotInstalled {
  const Snapshot& snapshot;
};

/// A snapshot that arrives, as far as it is here.
struct Arriving {
  Snapshot snapshot;
  std::uint64_t kept = 0;      ///< bytes
  std::uint32_t checksum = 0;  ///< of what is kept

  auto fields() const { return std::tie(snapshot, kept, checksum); }
  friend bool operator==(const Arriving&, const Arriving&) = default;
};

}  // namespace raft
