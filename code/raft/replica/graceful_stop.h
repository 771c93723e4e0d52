#pragma once
/// @file
/// Decides how long a replica that is asked to stop keeps running.

#include <cstdint>
#include <optional>

#include "raft/coordination/local_server.h"
#include "raft/coordination/successor_search.h"
#include "raft/core/server_set.h"

namespace raft::net {

/// A leader transfers its leadership, and answers the requests that are already in its log. It
/// gives up after half an election timeout. Other replicas stop at once. Not thread-safe.
class GracefulStop {
 public:
  GracefulStop(coordination::LocalServer& server, coordination::SuccessorSearch& successor)
      : server_(server), successor_(successor) {}

  void begin() {
    if (deadline_) return;
    deadline_ = server_.ticks();
    if (!server_.leads()) return;
    *deadline_ += server_.timing().election_timeout_min / 2;
    if (is_only_voter()) return;
    // Idle followers reply to this at once, and otherwise only to the next heartbeat.
    server_.append_no_op();
    successor_.start();
  }
  bool begun() const { return deadline_.has_value(); }

  /// Call it after each turn. Returns whether the replica should stop now.
  /// @param connected  the peers that this replica has a connection to
  /// @param applied  this replica's last applied entry
  bool poll(ServerSet connected, bool has_requests, LogIndex applied) {
    if (server_.ticks() >= deadline_) return true;
    if (server_.leads() && is_only_voter()) return !has_requests || applied == server_.last_index();
    const ServerSet successors =
        (connected & server_.configuration().voters).without(server_.slot());
    if (successors.empty()) return true;
    // The successor may need this replica's vote, or may stop too and hand the leadership back.
    successor_.start();
    return !server_.leads() && server_.knows_leader() && !has_requests;
  }

 private:
  bool is_only_voter() const { return server_.configuration().voters.size() == 1; }

  coordination::LocalServer& server_;
  coordination::SuccessorSearch& successor_;
  std::optional<std::uint64_t> deadline_;  // a tick
};

}  // namespace raft::net
