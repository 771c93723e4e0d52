#pragma once
/// @file
/// Which snapshot a server finds on its disk when it starts. Nothing is changed; what is left over
/// from a snapshot that was not whole, or that a later one has replaced, is to be removed first.

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/core/log.h"
#include "raft/core/snapshot.h"
#include "raft/storage/disk.h"
#include "raft/storage/log_reader.h"
#include "raft/storage/segment.h"

namespace raft::storage {

struct FoundSnapshot {
  Snapshot snapshot = {};            ///< the latest; the default: there is none
  std::vector<DiskWork> first = {};  ///< what must be done before anything else
};

/// The next piece of a snapshot's state.
using VisitPiece = std::function<void(std::string_view piece)>;

/// Finds the latest snapshot and reads its state, which is held against its checksum. A snapshot
/// that is damaged, or another member's, is refused: the entries that it stands for may be gone.
std::expected<FoundSnapshot, Unrecoverable> recover_snapshot(const DiskReader& disk,
                                                             const LogOwner& owner,
                                                             const VisitPiece& visit);

/// The snapshot is whole, and another kind of state machine has made it.
Unrecoverable no_state_of_this_machine(const Snapshot& snapshot);
/// What is wrong if entries are missing between the snapshot and the log: those are in neither.
std::optional<Unrecoverable> missing_between(const Snapshot& snapshot, const Log& log);

}  // namespace raft::storage
