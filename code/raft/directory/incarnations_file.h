#pragma once
/// @file
/// The file `incarnations` (coordination/incarnations.h), which raftd and Replica both keep beside
/// the log. The inventory has a copy, which shows whether the file is missing or older.

#include <expected>
#include <optional>
#include <string>

#include "raft/coordination/incarnations.h"
#include "raft/directory/log_inventory.h"
#include "raft/storage/file_disk.h"

namespace raft::net {

using coordination::Incarnations;

/// The file's name.
inline constexpr const char* incarnations_file = "incarnations";

/// Returns no numbers if there is no such file, and an error with a remedy if it is corrupt.
std::expected<Incarnations, std::string> read_incarnations(const storage::DiskReader& root);

/// Replaces the file and the inventory's copy. `known` must include the file's numbers.
std::expected<void, std::string> write_incarnations(const Incarnations& known,
                                                    storage::FileDisk& root);

/// Checks the file's contents against the inventory's copy.
std::optional<FileMismatch> check_incarnations(const Incarnations& known,
                                               const LogInventory& inventory);

/// Removes all numbers but that of `self`, because a new cluster may use the other IDs again.
std::expected<void, std::string> forget_peers(Incarnations::Member self, storage::FileDisk& root);

}  // namespace raft::net
