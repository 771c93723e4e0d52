#pragma once
/// @file
/// How a server's disk behaves on the stage, whether it holds values or bytes.

#include <cstdint>
#include <optional>

#include "analysis/trace/event.h"

namespace raft {

/// What a disk is asked for, as far as its failures tell it apart.
enum class DiskTask : std::uint8_t { sync, write, read };

/// A disk may be slow, may be stuck, may fail, may claim to have synced what it has not, and may
/// keep any part of what a crash interrupted.
struct DiskModel {
  VirtualTime sync_min{0};        ///< how long a sync takes, at least
  VirtualTime sync_max{0};        ///< and at most
  bool stuck = false;             ///< a sync never returns
  std::uint32_t stuck_after = 0;  ///< so many operations still end before it is stuck
  bool lies = false;              ///< a sync returns at once and syncs nothing
  bool tears = false;             ///< a crash during a sync keeps any part of what was new
  bool full = false;              ///< no file can be made; only of a disk of bytes
  bool rotten = false;  ///< synced bits have flipped, or files are lost; only of a disk of bytes
  /// The next task of this kind fails, and its server stops, or does not start. A disk of values
  /// can fail in a sync only.
  std::optional<DiskTask> fails = {};

  /// Nothing ends any more.
  bool stands_still() const { return stuck && stuck_after == 0; }
  /// An operation has ended.
  void ended_one() { stuck_after -= stuck_after > 0 ? 1 : 0; }

  friend bool operator==(const DiskModel&, const DiskModel&) = default;
};

}  // namespace raft
