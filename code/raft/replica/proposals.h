#pragma once
/// @file
/// The commands that this replica appends as the leader, until their entries are applied.

#include <deque>
#include <string>
#include <vector>

#include "raft/core/command.h"
#include "raft/core/vocabulary.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/pending_requests.h"

namespace raft::net {

/// A command gets its result when an entry is applied at its index, and not before: an entry that
/// this log has lost may be in others, and may yet be committed. Not thread-safe.
class Proposals {
 public:
  Proposals(LocalReplica& replica, PendingRequests& pending)
      : replica_(replica), pending_(pending) {}

  void add(RequestId id, const std::string& command);
  /// Appends the commands that were added together, so that they share one write and one message to
  /// each follower.
  void append();

  /// The entry at `position` has been applied, after all earlier ones.
  void applied(LogPosition position, std::string result);
  /// The state machine has skipped the entries up to `last`, by restoring a snapshot.
  void restored(LogIndex last);

 private:
  struct Appended {
    LogPosition position;
    RequestId id = 0;
  };

  void remember(Appended appended);

  LocalReplica& replica_;
  PendingRequests& pending_;
  std::vector<RequestId> ids_;     // added and not appended
  std::vector<Command> commands_;  // likewise
  std::deque<Appended> appended_;  // in order of index
};

}  // namespace raft::net
