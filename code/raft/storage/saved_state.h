#pragma once
/// @file
/// Reads a stopped server's log directory without starting a node. raftd and raft::net use it to
/// start a new cluster from the survivor of a lost majority.

#include <expected>

#include "raft/node/effects.h"
#include "raft/storage/disk.h"
#include "raft/storage/log_reader.h"
#include "raft/storage/segment.h"
#include "raft/storage/snapshot_recovery.h"

namespace raft::storage {

/// Returns the term, the latest snapshot, and all entries after it, committed or not. The log
/// starts where the snapshot ends. `visit` gets the snapshot's state. Changes nothing.
std::expected<Saved, Unrecoverable> read_saved_state(const DiskReader& disk, const LogOwner& owner,
                                                     const VisitPiece& visit);

}  // namespace raft::storage
