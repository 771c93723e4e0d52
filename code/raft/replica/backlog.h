#pragma once
/// @file
/// How far the state machine is behind the log, in time and in bytes.
///
/// A follower stores entries however slowly it applies them, because the majority may need it. To
/// bound its memory, it replaces a large backlog with its leader's snapshot
/// (replica/snapshot_fetcher.h). It stops storing entries only if that does not keep up.

#include <cstdint>
#include <optional>

#include "raft/node/log_bytes.h"
#include "raft/replica/apply_pacer.h"
#include "raft/replica/local_replica.h"

namespace raft::net {

/// Not thread-safe.
class Backlog {
 public:
  explicit Backlog(const LocalReplica& replica)
      : replica_(replica), pacer_(replica.settings.pacing) {}

  /// The running batch began at this tick, or there is none.
  void set_busy_since(std::optional<std::uint64_t> tick) { busy_since_ = tick; }
  /// Call it before the replica notes the batch as applied.
  void applied(const ApplyPacer::Batch& batch);
  /// The state machine has taken or restored a snapshot.
  void interrupted();
  /// Call it whenever the log or the state machine has advanced.
  /// @param slow_down  whether a follower needs time to catch up
  void update(bool slow_down);

  /// Whether entries wait for the state machine, and not just for their turn.
  bool behind() const { return left_entries_ || is_delayed() || stalled_; }
  /// Whether they wait in order to slow down.
  bool is_delayed() const;
  /// True from when the backlog needs twice Pacing::max_queue_time, until it needs less than that
  /// time. Also true during a restore, and during any call that has taken half an election timeout.
  bool far_behind() const { return far_behind_ || stalled_; }
  /// Whether that is because of such a call or a restore.
  bool stalled() const { return stalled_; }
  /// How many commands a leader may append now.
  std::uint64_t room() const;
  /// Whether a follower should fetch its leader's snapshot.
  bool needs_snapshot() const;
  /// Whether a follower must store no more entries. Without snapshots, its log has no limit.
  bool full() const;

 private:
  std::uint64_t unapplied() const;
  void count_bytes();
  bool exceeds_limit() const;

  const LocalReplica& replica_;
  ApplyPacer pacer_;
  LogBytes bytes_;          // of the committed entries that are neither applied nor in a snapshot
  LogIndex counted_until_;  // the last of those
  std::optional<std::uint64_t> busy_since_;
  bool left_entries_ = false;
  bool far_behind_ = false;
  bool stalled_ = false;
};

}  // namespace raft::net
