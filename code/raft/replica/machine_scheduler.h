#pragma once
/// @file
/// Decides what the state machine's thread does next, and passes the results to their requests.

#include <cstddef>
#include <optional>

#include "raft/replica/backlog.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/machine_work.h"
#include "raft/replica/pending_requests.h"
#include "raft/replica/proposals.h"
#include "raft/replica/reads.h"
#include "raft/replica/result_comparison.h"
#include "raft/replica/snapshot_taker.h"

namespace raft::net {

/// At most one batch is out at a time. Not thread-safe.
class MachineScheduler {
 public:
  MachineScheduler(LocalReplica& replica, PendingRequests& pending, Proposals& proposals,
                   Reads& reads, Backlog& backlog, SnapshotTaker& snapshots,
                   ResultComparison& comparison)
      : replica_(replica),
        pending_(pending),
        proposals_(proposals),
        reads_(reads),
        backlog_(backlog),
        snapshots_(snapshots),
        comparison_(comparison) {}

  /// The kind of the next batch, if there is one.
  std::optional<MachineWork::Kind> next() const;
  bool take(MachineWork& work);
  void finish(MachineWork& work);

 private:
  // Each item is copied into its batch, so a batch should not have many more than fit in its time.
  class BatchSize {
   public:
    std::size_t get() const { return size_; }
    void update(std::size_t given, std::size_t done);

   private:
    std::size_t size_ = 64;
  };

  std::optional<MachineWork::Kind> next_call() const;
  bool leadership_has_changed() const;
  bool has_entries() const;
  void take_entries(MachineWork& work);
  void finish_entries(MachineWork& work);
  void finish_restore(const MachineWork& work);

  LocalReplica& replica_;
  PendingRequests& pending_;
  Proposals& proposals_;
  Reads& reads_;
  Backlog& backlog_;
  SnapshotTaker& snapshots_;
  ResultComparison& comparison_;
  std::optional<Term> leading_in_;  // as the state machine has been told
  bool running_ = false;
  bool ran_callbacks_ = false;  // in the previous batch
  LogIndex applicable_;         // when the running batch was taken
  BatchSize entries_per_batch_;
  BatchSize queries_per_batch_;
};

}  // namespace raft::net
