#pragma once
/// @file
/// Decides when a replica takes a snapshot, and passes the bytes of the view to the file.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "raft/core/random.h"
#include "raft/net/state_machine.h"
#include "raft/replica/local_replica.h"

namespace raft::net {

/// Not thread-safe.
class SnapshotTaker {
 public:
  explicit SnapshotTaker(LocalReplica& replica);

  /// Whether to ask the state machine for a view now.
  bool is_due() const;
  /// Makes a snapshot due once that entry is applied, unless covers() holds by then.
  void require(LogIndex index) { required_ = std::max(required_, index); }
  /// Whether the latest snapshot has that entry, or snapshots are turned off.
  bool covers(LogIndex index) const;
  /// A follower is fetching the latest snapshot, so a new one should wait for a while.
  void postpone();

  /// Starts the file for a view of the applied entries, and outputs the view.
  /// @param was_slow  whether the call for the view has made the replica far behind
  void begin(SnapshotView view, bool was_slow);
  /// Whether the latest one has.
  bool is_slow() const { return is_slow_; }
  /// See ReplicaCore::snapshot_bytes_wanted().
  std::optional<std::uint64_t> bytes_wanted() const;
  void write(std::string_view chunk);
  void end(std::optional<std::string> failure);
  /// Call it before the server proceeds.
  void poll();
  /// Whether the server's unfinished snapshot is this object's.
  bool has_file() const { return has_file_; }

 private:
  bool log_is_large() const;
  bool is_required() const;
  void draw_share();

  LocalReplica& replica_;
  Random random_;
  double share_ = 1;  // of each limit, from a half to all of it
  LogIndex required_;
  std::uint64_t postponed_until_ = 0;  // a tick
  bool has_view_ = false;              // that has not returned yet
  bool has_file_ = false;
  bool is_slow_ = false;
};

}  // namespace raft::net
