#pragma once
/// @file
/// What is known of a snapshot without its content. A snapshot takes the place of the beginning of
/// a log: it is the state after the last entry that it replaces, and what a server must remember of
/// the log besides, which is where that entry stood and who the members were. Paper section 7;
/// dissertation section 5.1.

#include <cstdint>
#include <string>
#include <tuple>

#include "raft/core/command.h"
#include "raft/core/vocabulary.h"

namespace raft {

/// A snapshot, described. The default is that of the empty log: the state in which every machine
/// begins.
struct Snapshot {
  LogPosition last = {};  ///< of the last entry replaced (lastIncludedIndex, lastIncludedTerm)
  LogIndex members_since = {};  ///< the entry that brought the members
  Command members = {};         ///< the members then, as the content of that entry
  std::uint64_t size = 0;       ///< of the state, in bytes
  std::uint32_t checksum = 0;   ///< of the state
  bool extended = false;        ///< only in raft::net: the state starts with its request IDs

  // Files and messages have `extended` in their headers.
  auto fields() const {
    return std::make_tuple(last, members_since, members.bytes(), size, checksum);
  }
  friend bool operator==(const Snapshot&, const Snapshot&) = default;
};

/// A piece of a snapshot that has arrived in its turn, to be kept. The first takes the place of all
/// that was kept of another that has not arrived whole.
struct SnapshotPiece {
  Snapshot snapshot = {};    ///< of which snapshot
  std::uint64_t offset = 0;  ///< where it begins in the state, in bytes
  std::string bytes = {};

  std::uint64_t end() const { return offset + bytes.size(); }
  /// The snapshot is there: the state machine takes its state, and goes on from there.
  bool last() const { return end() == snapshot.size; }

  auto fields() const { return std::tie(snapshot, offset, bytes); }
  friend bool operator==(const SnapshotPiece&, const SnapshotPiece&) = default;
};

}  // namespace raft
