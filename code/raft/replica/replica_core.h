#pragma once
/// @file
/// Everything that a Replica decides. It has no threads or sockets, and is given its clock, so a
/// test can run a whole cluster deterministically. The rules for retries, membership changes and
/// leadership transfer are those of code/raft/coordination/, which raftd uses too.

#include <cstddef>
#include <cstdint>
#include <expected>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/coordination/admission.h"
#include "raft/membership/configuration.h"
#include "raft/net/replica_types.h"
#include "raft/net/state_machine.h"
#include "raft/node/setup.h"
#include "raft/replica/apply_pacer.h"
#include "raft/replica/replica_message.h"
#include "raft/storage/disk.h"
#include "raft/storage/write_ahead_log.h"

namespace raft::net {

/// A number of requests, and their total size.
struct Usage {
  std::size_t count = 0;
  std::size_t bytes = 0;

  friend Usage operator+(Usage a, Usage b) { return {a.count + b.count, a.bytes + b.bytes}; }
};

/// The addresses at which to try each peer, in order.
using Routes = std::map<ReplicaId, std::vector<std::string>>;

/// Not thread-safe. Deliver any number of inputs, then call proceed().
class ReplicaCore {
 public:
  /// Times are in ticks.
  struct Settings {
    /// `owner.member` is the replica's ID. `salt` seeds all randomness, and must differ between
    /// restarts.
    storage::LogSettings log = {};
    Configuration initial = {};  ///< empty for a replica that joins
    Timing timing = {};
    std::uint64_t request_timeout = 0;
    std::uint64_t membership_timeout = 0;
    std::uint64_t entries_per_snapshot = 0;
    std::uint32_t entries_kept = Setup{}.entries_kept;
    Pacing pacing = {};
    std::string address = {};  ///< its own, according to its options
    /// The members according to its options. They count only for checking certificates.
    Members listed = {};
    std::string directory = {};  ///< for messages
    coordination::Admission::Settings admission = {};
  };

  /// A peer that has connected, or has sent another announcement.
  struct Peer {
    ReplicaId id = 0;
    std::string address = {};  ///< according to its options
    coordination::Announcement announcement = {};
    /// Nothing if the connection is not authenticated.
    std::optional<std::vector<std::string>> certificate_names = {};
  };

  struct Outputs {
    storage::DiskOperations disk = {};
    std::optional<Routes> peers = {};  ///< whom to connect to, if that changed; do this first
    bool announce = false;             ///< each peer needs announcement_for() before the frames
    /// The network may lose, reorder or duplicate frames.
    std::vector<std::pair<ReplicaId, std::string>> frames = {};
    std::vector<std::pair<RequestId, Result>> results = {};
    std::vector<std::string> log = {};
  };

  /// Recovers from the disk, and restores `machine` from the latest snapshot.
  static std::expected<ReplicaCore, std::string> start(const Settings& settings,
                                                       StateMachine& machine,
                                                       const storage::DiskReader& disk);
  ReplicaCore(ReplicaCore&&) noexcept;
  ~ReplicaCore();

  /// Each request gets exactly one result, by its deadline at the latest.
  RequestId submit(Request request);
  void tick();
  /// The last proceed() took so long that `count` ticks will not be delivered.
  void missed_ticks(std::uint64_t count);
  /// The sender must have been admitted. Returns false if the frame is malformed.
  bool receive(ReplicaId sender, std::string_view frame);
  void completed(const storage::DiskCompletion& completion);
  /// Returns the reason to send to a peer that is rejected. An accepted one may be a member that
  /// was added by an entry which this replica is still missing.
  std::expected<void, std::string> admit(const Peer& peer);
  coordination::Announcement announcement_for(ReplicaId peer) const;
  /// A peer has accepted our connection, in this version of the protocol.
  void connected(ReplicaId peer, std::uint32_t version);
  /// The connection to a peer is down.
  /// @param reason  if the peer has rejected us, what its admit() returned
  void disconnected(ReplicaId peer, std::string_view reason = {});
  /// Fails all pending and later requests, after a leader has transferred its leadership.
  void shut_down(std::string reason);
  bool stopped() const;

  Outputs proceed();
  /// Whether proceed() has more to do without further input.
  bool busy() const;
  ReplicaStatus status() const;
  /// The requests that have no result yet.
  Usage pending() const;

 private:
  class Impl;
  explicit ReplicaCore(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace raft::net
