#pragma once
/// @file
/// Keeps the leadership with a replica that can serve. A leader hands over when its state machine
/// is far behind, and when it is asked to stop. Every replica reports its own backlog, so that a
/// leader knows whom to avoid, and whom to slow down for.

#include <cstdint>
#include <optional>
#include <string>

#include "raft/coordination/lagging_leader.h"
#include "raft/coordination/peer_probe.h"
#include "raft/coordination/successor_search.h"
#include "raft/replica/backlog.h"
#include "raft/replica/graceful_stop.h"
#include "raft/replica/lagging_followers.h"
#include "raft/replica/local_replica.h"

namespace raft::net {

/// Not thread-safe.
class Leadership {
 public:
  Leadership(LocalReplica& replica, Backlog& backlog) : replica_(replica), backlog_(backlog) {}

  void receive(ReplicaId sender, const BacklogNotice& notice);
  /// Call it before the server proceeds. It may start a transfer.
  void poll();
  /// Call it after the server has proceeded, and before its messages are sent.
  /// @param has_messages  whether there are any
  void report_backlog(bool has_messages);
  /// Call it at the end of each turn. It logs a change of leader, and completes a graceful stop.
  void end_turn(bool has_requests);

  /// Stops the replica, once it no longer leads.
  void shut_down(std::string reason);
  /// The reason, from when shut_down() was called.
  const std::optional<std::string>& stopping() const { return stopping_; }
  /// Whether a leader should append no more commands.
  bool is_ending() const { return replica_.transferring() || stopping_; }

  bool is_far_behind(ReplicaId peer) const { return lagging_.contains(peer, replica_.now); }
  const LaggingFollowers& lagging() const { return lagging_; }
  coordination::PeerProbe& probe() { return probe_; }
  coordination::SuccessorSearch& successor() { return successor_; }

 private:
  void update_backlog();
  ServerSet voters_to_avoid() const;
  void transfer_if_behind();

  LocalReplica& replica_;
  Backlog& backlog_;
  coordination::PeerProbe probe_{replica_, 0};
  coordination::SuccessorSearch successor_{replica_, probe_};
  coordination::LaggingLeader lagging_leader_{replica_};
  LaggingFollowers lagging_{replica_.timing().election_timeout_min, replica_.out.log};
  GracefulStop graceful_stop_{replica_, successor_};
  std::optional<std::string> stopping_;
  bool reported_backlog_ = false;     // in this replica's latest BacklogNotice
  std::uint64_t next_broadcast_ = 0;  // a tick
  ReplicaId reported_leader_ = 0;
};

}  // namespace raft::net
