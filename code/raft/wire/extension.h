#pragma once
/// @file
/// The contents of an entry of EntryKind::extension. Only raft::net appends one.
///
///     extension := 0:u8 leader_ms:u64 lifetime_ms:u32 max_table_bytes:u64 size:u8 id command
///                | 1:u8 version:u32

#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>

#include "raft/core/command.h"

namespace raft::wire {

/// A command that is applied only if its request ID is new. The limits are in the entry, so that
/// every replica uses the same ones, also in a replay.
struct IdentifiedCommand {
  std::uint64_t leader_ms = 0;        ///< how long the leader had led, by its monotonic clock
  std::uint32_t lifetime_ms = 0;      ///< how long to keep the ID
  std::uint64_t max_table_bytes = 0;  ///< a new ID is rejected if the table has this size
  std::string_view id = {};           ///< from 1 to 255 bytes
  std::string_view command = {};
};

/// This version of the state machine is in effect from here on, unless a higher one already is.
struct VersionChange {
  std::uint32_t version = 0;
};

using Extension = std::variant<IdentifiedCommand, VersionChange>;

Command encode(const IdentifiedCommand& command);
Command encode(VersionChange change);
/// Accepts any bytes, and returns nothing if they are malformed. The result refers to `bytes`.
std::optional<Extension> decode_extension(std::string_view bytes);

}  // namespace raft::wire
