#pragma once
/// @file
/// The client's side of membership changes. It validates a change against this member's
/// configuration, sends it to the leader (member/reconfigurer.h), and responds once this member has
/// applied it.

#include <optional>
#include <vector>

#include "raftd/member/cluster.h"
#include "raftd/member/core.h"
#include "raftd/member/forwarder.h"
#include "raftd/member/pending_requests.h"

namespace raft::member {

/// Each attempt names the configuration that it was validated against, so a retry or a late
/// duplicate cannot make a change twice.
class MemberChanges {
 public:
  MemberChanges(Core& core, const Cluster& cluster, PendingRequests& pending, Forwarder& forwarder)
      : core_(core), cluster_(cluster), pending_(pending), forwarder_(forwarder) {}

  /// Serves an authorized MemberChangeRequest. The member must have caught up since it arrived.
  void start(PendingRequest& request, MemberChange& change);
  /// Call it once per turn.
  void poll();

 private:
  void advance(PendingRequest& request, const MemberChange& change);
  std::optional<store::Error> authorize(const PendingRequest& request) const;
  bool is_done(const MemberChange& change) const;

  Core& core_;
  const Cluster& cluster_;
  PendingRequests& pending_;
  Forwarder& forwarder_;
  std::vector<RequestId> requests_;
};

}  // namespace raft::member
