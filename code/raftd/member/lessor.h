#pragma once
/// @file
/// The leader's lease timers. A lease lasts at least its TTL from the time that a client sent its
/// last successful grant or renewal. It ends only when the leader's revocation is applied.
///
/// Renewals are not in the log, so a new leader starts each timer again. To keep leader changes
/// from extending a lease forever, the leader writes a checkpoint of the remaining time of leases
/// that go unrenewed. A renewal must then clear the checkpoint before it is acknowledged.

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "raftd/member/core.h"
#include "raftd/member/read_barrier.h"
#include "raftd/store/lease_deadlines.h"

namespace raft::member {

/// Active only while this member leads and has applied the entries of all earlier terms.
class Lessor {
 public:
  Lessor(Core& core, ReadBarrier& barrier) : core_(core), barrier_(barrier) {}

  /// Gives a grant a random ID if it has none, and raises its TTL to the minimum. IDs from a
  /// counter in the store would repeat after a restore from a backup.
  void prepare(store::LeaseGrant& grant);
  /// Starts or stops the timers when leadership changes.
  void update();
  /// The lease was granted or revoked.
  void changed(store::LeaseId id);
  /// Answers the query once a quorum has confirmed that this member still leads.
  void receive(const LeaderCall& call, QueryLease query);
  /// Proposes revocations and checkpoints. No other proposal may be waiting to enter the log.
  void poll();

 private:
  struct Timer {
    std::chrono::milliseconds started{0};
    std::uint64_t checkpoint = 0;  // the latest that may be in the log; 0: none, or cleared
    // While `checkpoint` is set, the fewest seconds that a new leader might give the lease.
    std::int64_t checkpointed = 0;
    bool revoking = false;
    std::vector<std::pair<LeaderCall, QueryLease>> waiting = {};  // for the revocation
  };

  bool active() const { return core_.raft.leads() && term_ == core_.raft.term(); }
  void restart(const store::Lease& lease);
  void schedule_checkpoint(store::LeaseId id, std::chrono::seconds after);
  void answer(const LeaderCall& call, const QueryLease& query);
  void renew(const LeaderCall& call, const store::Lease& lease);
  void reply(const LeaderCall& call, std::int64_t ttl);
  std::set<store::LeaseId> unapplied_grants() const;
  void revoke_expired(const std::set<store::LeaseId>& except);
  void write_checkpoints(const std::set<store::LeaseId>& except);

  Core& core_;
  ReadBarrier& barrier_;
  std::optional<Term> term_;  // of the timers
  std::map<store::LeaseId, Timer> timers_;
  store::LeaseDeadlines expiries_;
  store::LeaseDeadlines checkpoints_;  // when each lease's next checkpoint is due
  std::uint64_t last_checkpoint_ = 0;
};

}  // namespace raft::member
