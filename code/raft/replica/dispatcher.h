#pragma once
/// @file
/// Decides where each request goes, and when: into this replica's log, to the leader, or to a
/// query. It also decides when an attempt has failed, so that another may follow.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/replica/backlog.h"
#include "raft/replica/forwarder.h"
#include "raft/replica/leadership.h"
#include "raft/replica/local_replica.h"
#include "raft/replica/membership_changes.h"
#include "raft/replica/peers.h"
#include "raft/replica/pending_requests.h"
#include "raft/replica/proposals.h"
#include "raft/replica/reads.h"
#include "raft/replica/transfers.h"
#include "raft/replica/upgrades.h"

namespace raft::net {

/// Not thread-safe.
class Dispatcher {
 public:
  /// Where a request can go.
  struct Destinations {
    Proposals& proposals;
    Reads& reads;
    Forwarder& forwarder;
    MembershipChanges& changes;
    Transfers& transfers;
  };

  Dispatcher(LocalReplica& replica, PendingRequests& pending, Destinations destinations,
             Peers& peers, const Backlog& backlog, const Leadership& leadership,
             const Upgrades& upgrades)
      : replica_(replica),
        pending_(pending),
        to_(destinations),
        peers_(peers),
        backlog_(backlog),
        leadership_(leadership),
        upgrades_(upgrades) {}

  void accept(Call& call, std::optional<Origin> origin);
  /// Starts an attempt for each request that can have one now.
  void start_attempts();
  /// Call it after each turn. It looks at the attempts in flight once per heartbeat interval, and
  /// when an entry of a higher term has been applied.
  void review_attempts();

 private:
  std::uint64_t timeout_for(const Request& request, bool is_forwarded) const;
  bool has_room() const;
  bool should_forward_read(const PendingRequest& request) const;
  bool can_attempt(RequestId id, const PendingRequest& request);
  bool is_supported(RequestId id, const Request& request);
  void attempt(RequestId id);
  void review(RequestId id, PendingRequest& request);
  void resend(RequestId id, PendingRequest& request);
  void await_former_leader(RequestId id, PendingRequest& request);

  LocalReplica& replica_;
  PendingRequests& pending_;
  Destinations to_;
  Peers& peers_;
  const Backlog& backlog_;
  const Leadership& leadership_;
  const Upgrades& upgrades_;
  std::uint64_t room_ = 0;  // for commands in the log, in this turn
  std::vector<RequestId> ready_;
  std::uint64_t next_review_ = 0;  // a tick
  Term reviewed_term_;             // the applied term at the last review
};

}  // namespace raft::net
