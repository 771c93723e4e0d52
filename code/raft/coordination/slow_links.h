#pragma once
/// @file
/// Keeps a leader and a follower in contact while large frames fill the link between them.
///
/// Heartbeats and acknowledgments wait behind such frames, possibly for longer than an election
/// timeout. So while a peer's bytes keep arriving, the server handles that peer's last heartbeat or
/// reply again, once per heartbeat interval. A follower then resets its timer and replies, and a
/// leader counts its follower as responding.
///
/// - This is safe, because the network may duplicate any message anyway.
/// - Leases and reads depend only on VerifyLeader and its reply, which are never repeated.
/// - Check-quorum still works. A peer that is down or cut off sends no bytes, and a follower's
///   reply still waits for its disk. Only a follower that forwards commands while its disk hangs
///   could mislead the leader, so the repeats end after `max_election_timeouts`.

#include <cstdint>
#include <map>
#include <optional>

#include "raft/node/any_message.h"
#include "raft/node/setup.h"

namespace raft::coordination {

/// Peers are named by their member IDs, and times are in ticks. Not thread-safe.
class SlowLinks {
 public:
  /// How long a message is repeated at most.
  static constexpr std::uint64_t max_election_timeouts = 32;

  explicit SlowLinks(const Timing& timing) : timing_(timing) {}

  /// Call it for each message from the network.
  void received(const Message& message, std::uint64_t now);
  /// Part of a frame has arrived. Returns a message to handle again, without calling received().
  std::optional<Message> receiving(std::uint64_t peer, std::uint64_t now);
  /// Our frames for this peer are waiting for the link.
  void sending(std::uint64_t peer, std::uint64_t now) { links_[peer].busy_at = now; }

  /// When the link to or from this peer last held up frames, or 0.
  std::uint64_t busy_at(std::uint64_t peer) const;

 private:
  struct Link {
    std::optional<Message> last;
    std::uint64_t received_at = 0;
    std::uint64_t handled_at = 0;
    std::uint64_t busy_at = 0;
  };

  Timing timing_;
  std::map<std::uint64_t, Link> links_;
};

}  // namespace raft::coordination
