#pragma once
/// @file
/// The commands that this replica appends as the leader, until their entries are applied.

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "raft/core/command.h"
#include "raft/core/vocabulary.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/pending_requests.h"
#include "raft/replica/upgrades.h"

namespace raft::net {

/// A command gets its result when an entry is applied at its index, and not before: an entry that
/// this log has lost may be in others, and may yet be committed. Not thread-safe.
class Proposals {
 public:
  Proposals(LocalReplica& replica, PendingRequests& pending, Upgrades& upgrades)
      : replica_(replica), pending_(pending), upgrades_(upgrades) {}

  void add(RequestId id, const Request& request);
  /// Appends the commands that were added together, so that they share one write and one message to
  /// each follower.
  void append();

  /// The entry at `position` has been applied, after all earlier ones.
  void applied(LogPosition position, Result result);
  /// The state machine has skipped the entries up to `last`, by restoring a snapshot.
  void restored(LogIndex last);

 private:
  struct Appended {
    LogPosition position;
    RequestId id = 0;
  };

  // Commands that have been added and not appended.
  struct Batch {
    std::vector<RequestId> ids;
    std::vector<Command> commands;
  };

  std::uint64_t max_table_bytes() const;
  bool append(Batch& batch, EntryKind kind);
  void remember(Appended appended);

  LocalReplica& replica_;
  PendingRequests& pending_;
  Upgrades& upgrades_;
  Batch plain_;
  Batch identified_;               // those with a request ID
  std::deque<Appended> appended_;  // in order of index
};

}  // namespace raft::net
