#pragma once
/// @file
/// Keeps the log within what every member understands. Each replica tells its peers the version
/// that its state machine declares. The leader appends a higher version, or the first request ID,
/// only once all members support it, and from then on adds no member that does not.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "raft/replica/local_replica.h"
#include "raft/replica/replica_message.h"

namespace raft::net {

/// Not thread-safe.
class Upgrades {
 public:
  /// Why a request cannot have an attempt now.
  struct Obstacle {
    std::string reason;
    bool may_pass = false;  ///< a member only has to connect
  };

  explicit Upgrades(LocalReplica& replica) : replica_(replica) {}

  void receive(ReplicaId sender, VersionFrame frame);
  /// Sends this replica's version, and lets a leader append a higher one.
  void tick();
  /// This leader has appended an entry of EntryKind::extension.
  void note_extension();

  /// The replica must know its leader.
  std::optional<Obstacle> obstacle_to(const Request& request) const;
  /// The same for giving a new replica its vote. The leader must have applied all earlier terms.
  std::optional<Obstacle> obstacle_to_joining(ReplicaId id) const;
  /// See ReplicaStatus::version_held_back_by.
  const std::vector<ReplicaId>& held_back_by() const { return held_back_by_; }

 private:
  struct Peer {
    std::optional<std::uint32_t> version = {};  // the last that it has sent
    bool is_old = false;                        // it has last connected as release 0.9
    std::uint64_t fresh_until = 0;              // a tick
    std::uint64_t next_frame = 0;               // a tick
  };
  // What this leader has appended, and may not have applied yet.
  struct Appended {
    Term term = {};
    std::uint32_t version = 0;
  };

  Peer peer_with(ReplicaId id) const;
  bool log_is_extended() const;
  std::uint32_t version_in_log() const;
  bool is_new_cluster() const;
  std::optional<std::uint32_t> version_of(ReplicaId id, bool is_new) const;
  void raise_version();
  std::optional<Obstacle> obstacle_to_first_command() const;
  std::optional<Obstacle> obstacle_to_first_id() const;

  LocalReplica& replica_;
  std::map<ReplicaId, Peer> peers_;
  Appended appended_;
  std::vector<ReplicaId> held_back_by_;
};

}  // namespace raft::net
