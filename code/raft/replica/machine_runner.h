#pragma once
/// @file
/// Calls the application: its state machine, its snapshot views and its callbacks. It never lets
/// their exceptions escape.

#include <optional>
#include <string>
#include <utility>

#include "raft/core/snapshot.h"
#include "raft/net/state_machine.h"
#include "raft/replica/machine_work.h"
#include "raft/replica/pacing.h"
#include "raft/replica/snapshot_streams.h"
#include "raft/storage/disk.h"

namespace raft::net {

/// It has no state of its own, and needs no lock. Run one batch at a time.
class MachineRunner {
 public:
  /// `machine` and `disk`, from which snapshots are restored, must outlive this object.
  MachineRunner(StateMachine& machine, const storage::DiskReader& disk, Pacing pacing)
      : machine_(machine), disk_(disk), pacing_(std::move(pacing)) {}

  void run(MachineWork& work) const;
  /// Returns why it has failed, if it has.
  std::optional<std::string> restore(const Snapshot& snapshot) const;
  /// Passes the view's bytes to `sink`, and returns why it has failed, if it has. This may run
  /// beside a batch.
  std::optional<std::string> write(SnapshotView& view, ChunkWriter::Sink sink) const;

 private:
  void apply(MachineWork& work) const;
  void query(MachineWork& work) const;

  StateMachine& machine_;
  const storage::DiskReader& disk_;
  Pacing pacing_;
};

}  // namespace raft::net
