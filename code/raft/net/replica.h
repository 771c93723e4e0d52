#pragma once
/// @file
/// Runs a state machine as one replica of a Raft cluster, with a log on disk and TCP or TLS
/// connections to the other replicas. docs/library.md has a complete example.

#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "raft/core/move_only_function.h"
#include "raft/net/recovery.h"
#include "raft/net/replica_types.h"
#include "raft/net/state_machine.h"

namespace raft::net {

/// All methods are thread-safe and work on any replica: a follower forwards to the leader, and a
/// request waits for an election until its deadline.
class Replica {
 public:
  /// Called exactly once, normally on the state machine's thread, so it delays the machine's calls
  /// and waits for them. It must not block or call stop(), and an exception stops the replica. It
  /// runs on the caller's thread after stop(), or while 131,072 requests and their callbacks are
  /// already waiting. It may be empty.
  using Callback = MoveOnlyFunction<void(Result)>;

  /// Recovers from the directory and starts the replica's threads, without waiting for a leader.
  /// `machine` must be in its initial state and outlive the replica. Until stop(), access it only
  /// through propose() and read(). This call restores the latest snapshot on the caller's thread.
  /// A lack of memory, threads or file descriptors is returned as an error.
  static std::expected<std::unique_ptr<Replica>, std::string> start(const ReplicaOptions& options,
                                                                    StateMachine& machine);
  /// Calls stop().
  ~Replica();

  /// Replicates a command and returns the result of StateMachine::apply().
  Result propose(std::string command);
  /// Does not block. Commands that are in flight together may be applied in any order. A callback
  /// that retries must check Error::permanent, or it calls itself forever after stop():
  ///
  ///     void send(Replica& replica, std::string command, int retries = 3) {
  ///       replica.propose(command, [=, &replica](Result result) {
  ///         if (result || result.error().kind == Error::Kind::unknown) return;
  ///         if (!result.error().permanent && retries > 0) send(replica, command, retries - 1);
  ///       });
  ///     }
  void propose(std::string command, Callback done);
  /// Proposes with a request ID or a deadline. With an ID, the replica retries an unknown outcome
  /// until the deadline, and you can safely retry it too.
  Result propose(CallOptions options, std::string command);
  /// The same without blocking.
  void propose(CallOptions options, std::string command, Callback done);

  /// Returns the result of StateMachine::query() on a state that includes every command that
  /// completed before this call, on any replica (a linearizable read).
  Result read(std::string query);
  /// The same read without blocking.
  void read(std::string query, Callback done);
  /// Reads with a deadline.
  Result read(const CallOptions& options, std::string query);
  /// The same without blocking.
  void read(const CallOptions& options, std::string query, Callback done);

  /// Adds a voter, or changes a member's address. Start the new replica first, with
  /// ReplicaOptions::join. Returns once it has caught up and the change is committed.
  std::expected<void, Error> add_member(ReplicaId id, std::string address);
  /// Removes a member, which may be the leader. Rejected if the leader cannot reach a majority of
  /// the remaining members. Stop the removed replica afterwards.
  std::expected<void, Error> remove_member(ReplicaId id);
  /// Returns once `target` leads, or without one, once another voter has replaced the leader.
  /// Commands wait meanwhile, for up to an election timeout if the transfer fails.
  std::expected<void, Error> transfer_leadership(std::optional<ReplicaId> target = std::nullopt);

  /// Returns this replica's view of the cluster, without waiting for the state machine or a peer.
  ReplicaStatus status();

  /// Fails pending requests, joins the threads, and releases the port and the directory. A leader
  /// first transfers its leadership and finishes the commands in its log, for at most half an
  /// election timeout. It also waits for a running call of the state machine or of a SnapshotView.
  void stop();

 private:
  class Impl;
  explicit Replica(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace raft::net
