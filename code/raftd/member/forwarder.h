#pragma once
/// @file
/// Takes requests to the leader, which may be this member, and retries them when that is safe
/// (coordination/forwarding.h).

#include "raftd/member/cluster.h"
#include "raftd/member/core.h"
#include "raftd/member/member_server.h"
#include "raftd/member/pending_requests.h"
#include "raftd/member/proposal_batch.h"

namespace raft::member {

/// Keeps its state in each request's Attempt.
class Forwarder {
 public:
  Forwarder(Core& core, const Cluster& cluster, const MemberServer& server,
            PendingRequests& pending, ProposalBatch& batch)
      : core_(core), cluster_(cluster), server_(server), pending_(pending), batch_(batch) {}

  /// Starts a new attempt at the request's command or operation. It may complete the request.
  void send(PendingRequest& request);
  /// Resends whatever is due. Call it only after handling the entries that have been applied.
  void retry();
  /// Entries were skipped, so a command in flight may have been applied unseen.
  void snapshot_installed();

 private:
  void retry(PendingRequest& request);
  void transmit(PendingRequest& request);

  Core& core_;
  const Cluster& cluster_;
  const MemberServer& server_;
  PendingRequests& pending_;
  ProposalBatch& batch_;
};

}  // namespace raft::member
