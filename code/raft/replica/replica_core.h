#pragma once
/// @file
/// Everything that a Replica decides. It has no threads or sockets, is given its clock and a way to
/// store what it knows about its peers, and never calls the application. So a test can run a whole
/// cluster deterministically.
///
/// This class only passes each input to the part that handles it, and runs the parts in order.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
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
#include "raft/node/raft.h"
#include "raft/node/setup.h"
#include "raft/replica/machine_work.h"
#include "raft/replica/pacing.h"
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

/// A request from this replica's own application.
struct Call {
  /// A request that exceeds a limit is replaced by its error, which frees its bytes at once.
  std::expected<Request, Error> request;
  Callback done;
  /// `done` only wakes a thread, so it need not wait for the state machine.
  bool blocking = false;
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
    std::chrono::microseconds tick = std::chrono::milliseconds(10);
    std::chrono::milliseconds request_id_lifetime = std::chrono::minutes(10);
    std::uint64_t request_id_table_bytes = std::uint64_t{256} << 20;
    /// Durably records why a replica that has diverged must not start again.
    std::function<std::expected<void, std::string>(const std::string&)> store_verdict = {};
  };

  /// A peer that has connected, or has sent another announcement.
  struct Peer {
    ReplicaId id = 0;
    std::string address = {};  ///< according to its options
    coordination::Announcement announcement = {};
    /// Nothing if the connection is not authenticated.
    std::optional<std::vector<std::string>> certificate_names = {};
  };

  using Frames = std::vector<std::pair<ReplicaId, std::string>>;

  /// The owner removes what it has handled.
  struct Outputs {
    storage::DiskOperations disk = {};
    std::optional<Routes> peers = {};  ///< whom to connect to, if that changed; do this first
    bool announce = false;             ///< each peer needs announcement_for() before the frames
    /// The network may lose, reorder or duplicate frames.
    Frames frames = {};
    /// Frames that are never sent again, so a full queue must not drop them.
    Frames responses = {};
    std::vector<Completion> results = {};  ///< of blocking calls
    SnapshotView view = {};                ///< to write; see write_snapshot()
    std::vector<std::string> log = {};
  };

  /// Recovers from the disk. Before any input, restore initial_snapshot(), if there is one, and
  /// call machine_started().
  static std::expected<ReplicaCore, std::string> start(const Settings& settings,
                                                       const storage::DiskReader& disk);
  std::optional<Snapshot> initial_snapshot() const;
  void machine_started(const MachineInfo& machine);
  ReplicaCore(ReplicaCore&&) noexcept;
  ~ReplicaCore();

  // ---- Inputs

  /// Each call gets exactly one result by its deadline, though a callback then waits for a batch.
  /// If this throws, the call is either unchanged or has lost its callback to the replica.
  void submit(Call& call);
  void tick();
  /// The owner was busy for so long that `count` ticks will not be delivered.
  void missed_ticks(std::uint64_t count);
  /// The sender must have been admitted. Returns false if the frame is malformed.
  bool receive(ReplicaId sender, std::string_view frame);
  /// Part of a frame has arrived.
  void receiving(ReplicaId sender);
  /// Call it on each tick while frames for this peer are waiting for the link.
  void sending(ReplicaId receiver);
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
  /// The same at once. This is also safe after another method has thrown.
  void fail(std::string reason);

  /// Does what can be done now, and appends the rest to outputs().
  void proceed();
  /// Stays at its address when the core moves.
  Outputs& outputs();

  // ---- The application's side. Call proceed() after each of these, except for taking work.

  /// Whether take_work() would return true.
  bool has_work() const;
  /// Fills in the next batch for a MachineRunner, unless there is none or one is still running.
  bool take_work(MachineWork& work);
  /// The same, but only for a batch of callbacks.
  bool take_callbacks(MachineWork& work);
  void finish_work(MachineWork& work);

  /// While Outputs::view is being written: the size of the chunk that the disk would take now.
  /// It is 0 if the writer must wait, and nothing if the snapshot has been abandoned.
  std::optional<std::uint64_t> snapshot_bytes_wanted() const;
  void write_snapshot(std::string_view chunk);
  /// The view has returned. Call this also for a snapshot that has been abandoned.
  void end_snapshot(std::optional<std::string> failure);

  // ---- Status

  bool stopped() const;
  ReplicaStatus status() const;
  /// A faster way to assign status(), if each call gets the same object.
  void update_status(ReplicaStatus& copy);
  /// The requests whose callers have not been told the result yet.
  Usage pending() const;
  /// For a simulation to record.
  const Raft& node() const;

 private:
  struct Parts;
  explicit ReplicaCore(std::unique_ptr<Parts> parts);

  std::unique_ptr<Parts> parts_;
};

}  // namespace raft::net
