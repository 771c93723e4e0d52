#pragma once
/// @file
/// What a member asks its driver to do.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "raft/core/move_only_function.h"
#include "raft/node/any_message.h"
#include "raft/storage/disk.h"
#include "raftd/member/peer_message.h"

namespace raft::member {

/// A message and the ID of the member that should receive it.
struct AddressedMessage {
  std::uint64_t to = 0;
  PeerMessage message = {};
};

enum class LogLevel : std::uint8_t { info, warning, error };

/// A line for the operator's log. It may contain names that users chose.
struct LogEvent {
  LogLevel level = LogLevel::info;
  std::string text = {};
};

/// Work that would block the member for too long, such as a large read.
struct Job {
  MoveOnlyFunction<void()> run = {};  ///< call it first, on any thread
  /// Call it afterwards on the member's thread, and destroy the job there.
  MoveOnlyFunction<void()> finish = {};
};

/// The driver removes what it has handled.
struct Outputs {
  storage::DiskOperations disk = {};        ///< to be performed in order
  std::vector<Message> raft_messages = {};  ///< each for the member `to_member`
  std::vector<AddressedMessage> peer_messages = {};
  std::vector<Job> jobs = {};
  std::vector<LogEvent> log = {};
  bool peers_changed = false;  ///< Member::book() or urls_of() has; the driver resets this
  /// Each peer needs Member::announcement_for() before the messages. The driver resets this.
  bool announce = false;
};

}  // namespace raft::member
