#pragma once
/// @file
/// Notices that replicas have diverged, by comparing checksums of their results.
///
/// Once per heartbeat interval, a replica asks each peer for the checksums that they have not
/// compared yet. If one differs, it asks all peers about that entry. It stops if a majority of the
/// voters has one other result, and its members report that they agree with each other and not with
/// this replica. So the cluster can go on without it, and two replicas cannot outvote each other.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>

#include "raft/replica/local_replica.h"
#include "raft/replica/replica_message.h"

namespace raft::net {

/// Not thread-safe.
class ResultComparison {
 public:
  /// A replica keeps the checksums of this many entries.
  static constexpr std::uint64_t max_entries = std::uint64_t{1} << 20;

  explicit ResultComparison(LocalReplica& replica) : replica_(replica) {}

  /// The state machine has restored a snapshot that ends there.
  void restored(LogIndex last);
  /// It has applied the next entries.
  void applied(std::span<const std::uint32_t> checksums);
  void tick();
  void serve(ReplicaId sender, const ChecksumRequest& request);
  void receive(ReplicaId sender, const ChecksumResponse& response);
  /// See ReplicaStatus::differs_from.
  const std::map<ReplicaId, std::uint64_t>& differs_from() const { return differs_from_; }

 private:
  struct Peer {
    LogIndex next = {};  // the first entry that is not known to have an equal result
    std::optional<std::uint64_t> responded_at = {};  // a tick
    ServerSet agrees_with = {};
    std::map<LogIndex, std::uint32_t> checksums = {};  // of the entries in differs_from_
    LogIndex logged = {};
  };

  LogIndex end() const { return first_.after(checksums_.size()); }
  std::deque<std::uint32_t>::const_iterator position_of(LogIndex index) const;
  std::optional<std::uint32_t> checksum_at(LogIndex index) const;
  void ask(ReplicaId id, Peer& peer);
  void compare(ReplicaId id, Peer& peer, const ChecksumResponse& response);
  ServerSet agreeing_peers() const;
  ServerSet outvoting_majority(LogIndex index, std::uint32_t theirs) const;
  void stop(LogIndex index, ServerSet majority);

  LocalReplica& replica_;
  LogIndex first_ = replica_.applied_index().next();  // the entry of the first checksum
  std::deque<std::uint32_t> checksums_;
  std::map<ReplicaId, Peer> peers_;
  std::map<ReplicaId, std::uint64_t> differs_from_;
  std::uint64_t next_round_ = 0;  // a tick
};

}  // namespace raft::net
