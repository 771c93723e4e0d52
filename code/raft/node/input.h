#pragma once
/// @file
/// The inputs that a driver passes to `Raft::step`, besides messages.

#include <cstdint>
#include <span>

#include "raft/core/command.h"
#include "raft/core/log.h"
#include "raft/core/roster.h"
#include "raft/core/server_set.h"
#include "raft/core/snapshot.h"
#include "raft/core/vocabulary.h"

namespace raft {

/// One unit of the server's own clock has passed. How long that is in real time is the driver's
/// business; clocks that disagree may make the cluster slow, never wrong.
struct Tick {};

/// The election timer ran out: nobody has led for too long. Ticks cause it; a scenario may, too.
struct ElectionTimeout {};

/// It is time for the leader to be heard again. Ticks cause it; a scenario may, too.
struct HeartbeatTimeout {};

/// Names a question, so that its answer can be told from others; the driver chooses it. An answer
/// may come steps later than its question.
struct Ticket {
  std::uint64_t number = 0;

  friend bool operator==(Ticket, Ticket) = default;
};

/// Clients want these commands in the log, in this order. Taking many at once is how a busy driver
/// spreads the cost of a message and of a disk write over many commands. The view need only live as
/// long as the step.
struct Propose {
  std::span<const Command> commands;
  Ticket ticket = {};
  EntryKind kind = EntryKind::command;  ///< or `extension`
};

/// An administrator wants these servers, and no others, to be the voters, and these to be learners.
struct Reconfigure {
  ServerSet voters;
  Ticket ticket = {};
  ServerSet learners = {};
  /// Who takes a seat that another has had (chapter 10); or a member of whom something else is to
  /// be said.
  Roster newcomers = {};
};

/// These new voters must not get their vote yet, although they may have the whole log. The others
/// may again.
struct HoldPromotion {
  ServerSet servers;
};

/// A leader drops the change whose new voters are catching up, if there is one.
struct AbandonChange {};

/// A leader appends a no-op. In an idle cluster, only a write can reveal that its disk hangs.
struct AppendNoOp {};

/// An administrator wants this server to lead.
struct TransferLeadership {
  ServerId to;
  Ticket ticket = {};
};

/// How a read is kept from being stale.
enum class ReadPolicy : std::uint8_t {
  verified,  ///< a majority confirms that the leader still leads
  lease,     ///< the leader trusts its clock that no other server can lead yet
  local,     ///< not at all
};

/// Clients want to read the state machine. A driver asks once for all reads that have arrived.
struct Read {
  ReadPolicy policy = ReadPolicy::verified;
  Ticket ticket = {};
};

/// The driver was stalled for this many ticks, and will not deliver them. A lease must still expire
/// on time.
struct TicksMissed {
  std::uint32_t count = 0;
};

/// This leader's disk has its log up to here. Only needed with `Setup::parallel_write`.
struct Written {
  LogPosition last;
};

/// The driver has taken this snapshot, and it is durable.
struct SnapshotTaken {
  Snapshot snapshot;
};

/// The driver has found that the file of the latest snapshot is corrupt. It will take a new
/// snapshot, possibly at the same index.
struct SnapshotCorrupt {};

}  // namespace raft
