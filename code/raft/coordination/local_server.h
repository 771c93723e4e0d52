#pragma once
/// @file
/// What the classes of this folder need from the server that they run in. `raftd`'s member and the
/// library's replica each implement it, and translate to their own wire formats.

#include <cstdint>
#include <optional>

#include "raft/core/vocabulary.h"
#include "raft/membership/configuration.h"
#include "raft/node/input.h"
#include "raft/node/setup.h"

namespace raft::coordination {

/// A Raft server, its clock and its view of the peers. Not thread-safe.
class LocalServer {
 public:
  virtual ~LocalServer() = default;

  virtual ServerId slot() const = 0;
  virtual const Timing& timing() const = 0;
  /// The number of ticks since the server started.
  virtual std::uint64_t ticks() const = 0;

  virtual Term term() const = 0;
  /// The term of the last applied entry. No entry with a lower term will be applied after it.
  virtual Term applied_term() const = 0;
  virtual bool leads() const = 0;
  virtual bool knows_leader() const = 0;
  virtual LogIndex last_index() const = 0;
  virtual LogIndex commit_index() const = 0;
  /// The follower's match index, or 0 unless this server leads.
  virtual LogIndex match_index(ServerId follower) const = 0;
  /// The last entry on a leader's own disk. Override it if entries are sent before they are synced.
  virtual LogIndex durable_index() const { return last_index(); }
  /// Makes a leader append a no-op. Without it, a disk that hangs in an idle cluster is missed.
  virtual void append_no_op() {}

  /// The latest configuration in the log.
  virtual const Configuration& configuration() const = 0;
  /// The index of its entry.
  virtual LogIndex configuration_index() const = 0;
  /// Whether that configuration is applied and not joint, and no other is being prepared.
  virtual bool configuration_settled() const = 0;
  /// Starts a membership change, and returns whether the node accepted it.
  virtual bool reconfigure(const Reconfigure& change) = 0;
  virtual bool transferring() const = 0;
  /// Does nothing unless this server leads, `to` is another voter and no transfer is in progress.
  virtual void transfer_leadership(ServerId to) = 0;

  /// The slot of the peer with this member ID, if this server can send to it.
  virtual std::optional<ServerId> find_peer(std::uint64_t member) const = 0;
  /// SlowLinks::busy_at() for the leader.
  virtual std::uint64_t leader_link_busy_at() const { return 0; }
  /// Asks every peer for a reply, which the server passes to PeerProbe::receive().
  virtual void ping(std::uint64_t round) = 0;
};

}  // namespace raft::coordination
