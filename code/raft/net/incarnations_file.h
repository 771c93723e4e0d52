#pragma once
/// @file
/// The file `incarnations` (coordination/incarnations.h), which raftd and Replica both keep beside
/// the log. The inventory has a copy, which shows whether the file is missing or older.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <utility>

#include "raft/coordination/incarnations.h"
#include "raft/net/log_inventory.h"
#include "raft/storage/file_disk.h"

namespace raft::net {

using coordination::Incarnations;

/// The file's name.
inline constexpr const char* incarnations_file = "incarnations";

/// Returns no numbers if there is no such file, and an error with a remedy if it is corrupt.
std::expected<Incarnations, std::string> read_incarnations(const storage::DiskReader& root);

/// Checks the file's contents against the inventory's copy.
std::optional<FileMismatch> check_incarnations(const Incarnations& known,
                                               const LogInventory& inventory);

/// Removes all numbers but that of `self`, because a new cluster may use the other IDs again.
std::expected<void, std::string> forget_peers(Incarnations::Member self, storage::FileDisk& root);

/// The file of a running server.
class IncarnationsFile {
 public:
  /// Why a peer is rejected.
  struct Rejection {
    std::optional<Incarnations::Conflict> conflict = {};
    std::string disk_error = {};  ///< if there is no conflict
  };

  /// What a server needs if its file does not have it yet.
  struct Owner {
    Incarnations::Member self = {};
    std::uint64_t origin = 0;  ///< 0: none
    bool new_log = false;      ///< whether any number that the file has for `self` is out of date
  };

  /// Takes over the directory's lock, and gives the server a random number if it has none.
  static std::expected<IncarnationsFile, std::string> open(const Owner& owner,
                                                           storage::FileDisk root);

  const Incarnations& known() const { return known_; }
  std::uint64_t own_number() const { return known_.find(self_).value_or(0); }
  storage::FileDisk& root() { return root_; }

  /// Compares the peer's numbers with ours. Waits for the disk if any of them is new.
  std::expected<void, Rejection> admit(Incarnations::Member peer, const Incarnations& theirs);

 private:
  IncarnationsFile(Incarnations::Member self, Incarnations known, storage::FileDisk root)
      : self_(self), known_(std::move(known)), root_(std::move(root)) {}
  std::expected<void, std::string> store(Incarnations next);

  Incarnations::Member self_;
  Incarnations known_;
  storage::FileDisk root_;
};

}  // namespace raft::net
