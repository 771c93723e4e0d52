#pragma once
/// @file
/// A leader need not have an entry on its own disk before it sends it: it may write while the
/// others do, and counts itself when its disk is done. Then a command waits for one sync and not
/// for two in a row. Dissertation section 10.2.1.

#include <algorithm>
#include <tuple>

#include "raft/availability/inputs.h"
#include "raft/compaction/compaction.h"
#include "raft/core/log.h"
#include "raft/election/election.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// A leader commits what a majority has on disk, itself among them or not. The driver of a node
/// with this part sends a leader's entries before they are saved, and tells what is (`Written`).
struct ParallelWrite {
  using builds_on = After<Election, Replication, IfListed<Compaction>>;
  using hears = Events<Written, Truncated, SnapshotInstalled, Restored>;
  using objects_to = Questions<Commit>;

  explicit ParallelWrite(const Setup&) {}

  LogIndex written;  ///< up to here this server's disk has its log

  // While it was on its way to the disk, another entry may have taken its place.
  void on(const Written& now, auto& node) {
    if (node.log.holds(now.last)) written = std::max(written, now.last.index);
  }
  void on(const Truncated& truncated, auto&) {
    written = std::min(written, truncated.first.previous());
  }
  // The log is another, and what comes into it now is on no disk yet.
  void on(const SnapshotInstalled&, auto&) { written = {}; }
  void on(const Restored&, auto& node) { written = node.log.last_index(); }

  // [count]
  bool allows(const Commit& commit, const auto& node) const {
    return commit.index <= written || node.agreed(Decision{commit.holders.without(node.me)});
  }
  // [count]-end

  auto fields() const { return std::tie(written); }
  friend bool operator==(const ParallelWrite&, const ParallelWrite&) = default;
};

}  // namespace raft
