#pragma once
/// @file
/// Bugs that break no invariant. They waste memory or bandwidth, or keep a follower from catching
/// up. The fuzzer finds them with the drills in campaign/cost_drills.h.

#include "raft/availability/flow_control.h"
#include "raft/compaction/compaction.h"

namespace raft {

/// A follower keeps its pin when it restarts the transfer from the first byte.
struct RestartKeepsPin : Compaction {
  using Compaction::Compaction;
  using Compaction::on;

  void on(const Current<InstallSnapshotReply>& reply, auto& node) {
    Compaction::on(reply, node);
    if (find(reply.from) != transfers.end()) pins.pin(reply.from, snapshot.last.index);
  }
};

/// Once a transfer has ended, the leader compacts its log without regard to that follower.
struct CompactsAfterTransfer : Compaction {
  using Compaction::Compaction;
  using Compaction::on;

  void on(const SnapshotTaken& taken, auto& node) {
    pins = {};
    Compaction::on(taken, node);
  }
};

/// The leader does not cancel the transfer of a corrupt snapshot, so it never replaces the file.
struct SendsCorruptSnapshot : Compaction {
  using Compaction::Compaction;
  using Compaction::on;

  bool ignored_corruption = false;

  void on(const SnapshotCorrupt& /*event*/, auto& /*node*/) { ignored_corruption = true; }
  void on(const HeartbeatTimeout& timeout, auto& node) {
    Compaction::on(timeout, node);
    keep_pins();
  }
  void on(const Current<InstallSnapshotReply>& reply, auto& node) {
    Compaction::on(reply, node);
    keep_pins();
  }
  void keep_pins() {
    if (!ignored_corruption) return;
    for (const Transfer& transfer : transfers) pins.pin(transfer.to(), snapshot.last.index);
  }
};

/// Entries that are unacknowledged after two heartbeats are sent again, whatever the round trip.
struct ResendsAfterTwoHeartbeats : FlowControl {
  using FlowControl::FlowControl;
  using FlowControl::on;

  void on(const HeartbeatTimeout& timeout, auto& node) {
    FlowControl::on(timeout, node);
    for (Window& window : windows) {
      if (!window.overdue()) continue;
      Progress& follower = node.followers->of(window.to());
      window.clear();
      follower.ask_after(follower.match_index());
      node.send(window.to(), AppendEntries{});
    }
  }
};

}  // namespace raft
