#pragma once
/// @file
/// Calls the application: its state machine, its snapshot views and its callbacks. It never lets
/// their exceptions escape.

#include <cstdint>
#include <expected>
#include <istream>
#include <optional>
#include <string>

#include "raft/core/snapshot.h"
#include "raft/net/state_machine.h"
#include "raft/replica/machine_work.h"
#include "raft/replica/pacing.h"
#include "raft/replica/request_id_table.h"
#include "raft/replica/snapshot_streams.h"
#include "raft/storage/disk.h"

namespace raft::net {

/// It owns the library's part of the replicated state: the version in effect, and the request IDs.
/// Once an entry has used them, a snapshot starts with `version:u32` and the table of IDs.
///
/// It needs no lock. Run one batch at a time.
class MachineRunner {
 public:
  /// `machine` and `disk`, from which snapshots are restored, must outlive this object.
  MachineRunner(StateMachine& machine, const storage::DiskReader& disk, Pacing pacing);

  const MachineInfo& info() const { return info_; }
  void run(MachineWork& work);
  /// Returns why it has failed, if it has.
  std::optional<std::string> restore(const Snapshot& snapshot);
  /// Passes the view's bytes to `sink`, and returns why it has failed, if it has. This may run
  /// beside a batch.
  std::optional<std::string> write(SnapshotView& view, ChunkWriter::Sink sink) const;

 private:
  void apply(MachineWork& work);
  std::expected<Result, std::string> apply_extension(const Entry& entry, LogIndex index);
  Result apply_once(const wire::IdentifiedCommand& command, Term term);
  void query(MachineWork& work) const;
  void take_view(MachineWork& work) const;
  std::expected<std::uint64_t, std::string> restore_own_state(std::istream& in,
                                                              const Snapshot& snapshot);
  std::optional<std::string> check_version(std::uint32_t version) const;

  StateMachine& machine_;
  const storage::DiskReader& disk_;
  const Pacing pacing_;
  MachineInfo info_;
  RequestIdTable request_ids_;
};

}  // namespace raft::net
