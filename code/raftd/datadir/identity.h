#pragma once
/// @file
/// Who a member is. It is said once, when the member starts for the first time, and kept beside its
/// log: what is said later about the cluster's beginning changes nothing.

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "raft/coordination/incarnations.h"
#include "raft/core/vocabulary.h"
#include "raft/storage/file_disk.h"
#include "raft/storage/segment.h"
#include "raftd/base/addresses.h"

namespace raft::service {

struct Identity {
  AddressBook book = {};  ///< whom it knew when it started for the first time
  ServerId me = {};
  bool founder = true;  ///< the cluster began with the members in the book, of which it is one
  std::uint32_t earlier_logs = 0;  ///< of clusters that this member was in before this one

  /// Where in its directory its log is.
  std::string log_folder() const {
    return earlier_logs == 0 ? "log" : "log-" + std::to_string(earlier_logs + 1);
  }
  const AddressBook::Entry& mine() const { return *book.find(me); }
  /// As it is called on its disk.
  storage::LogOwner owner() const { return {book.cluster(), mine().id}; }
  coordination::Incarnations::Member incarnation_key() const { return {me, mine().id}; }
};

/// As the file has it: checksum:u32 cluster:u64 seat:u8 founder:u8 earlier_logs:u32 roster
std::string encode(const Identity& identity);
/// None, if these bytes, which may be any, are no identity.
std::optional<Identity> decode_identity(std::string_view bytes);

/// @return the identity that is kept there; none, if there is none; or why it cannot be read, and
///         what to do about it
std::expected<std::optional<Identity>, std::string> read_identity(const storage::FileDisk& disk);
/// It is durable when this returns; or why it is not.
std::expected<void, std::string> write_identity(const Identity& identity, storage::FileDisk& disk);

}  // namespace raft::service
