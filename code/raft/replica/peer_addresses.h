#pragma once
/// @file
/// Decides at which addresses a replica dials its peers.

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/roster.h"
#include "raft/core/server_set.h"
#include "raft/net/replica_types.h"
#include "raft/replica/replica_core.h"

namespace raft::net {

/// Combines the addresses in the log with those that peers send when they connect.
class PeerAddresses {
 public:
  void introduce(ReplicaId peer, std::string address);
  /// Returns the peers to dial, or nothing if no input has changed since the last call.
  /// @param slots      the ones to dial among those of `latest`
  /// @param committed  the roster of a configuration that is known to be committed
  /// @param requested  the addresses in pending calls of add_member()
  std::optional<Routes> update(const Roster& latest, ServerSet slots, const Roster& committed,
                               const Members& requested);

 private:
  using Introductions = std::vector<std::pair<ReplicaId, std::string>>;

  // Oldest first. Two can share a slot, because a replica runs before its addition commits.
  Introductions introduced_;
  struct Inputs {
    Roster roster;
    ServerSet slots;
    Introductions introduced;
    Members requested;
  } last_;
};

}  // namespace raft::net
