#pragma once
/// @file
/// The input that starts a read, and the consistency levels that a read can ask for.

#include <cstdint>

#include "raft/node/input.h"

namespace raft {

/// How a read is kept from being old.
enum class ReadPolicy : std::uint8_t {
  verified,  ///< a majority confirms that the leader still leads
  lease,     ///< the leader trusts its clock that nobody else can lead yet
  local,     ///< not at all
};

/// Clients want to read the state machine. A driver asks once for all reads that have come.
struct Read {
  ReadPolicy policy = ReadPolicy::verified;
  Ticket ticket = {};
};

/// The driver was stalled for this many ticks, and will not deliver them. A lease must still expire
/// on time.
struct TicksMissed {
  std::uint32_t count = 0;
};

}  // namespace raft
