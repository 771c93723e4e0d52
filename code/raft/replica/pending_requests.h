#pragma once
/// @file
/// The requests that a replica has accepted and not yet answered.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/replica/id_table.h"
#include "raft/replica/replica_core.h"
#include "raft/replica/replica_message.h"

namespace raft::net {

/// The result of a request that had no effect, and may succeed if it is repeated.
Result rejection(std::string message);
/// The result of a request that had no effect, and would be rejected again.
Result permanent_rejection(std::string message);

/// Returns the error for a request of `size` bytes, if it would exceed a limit beside `others`.
std::optional<Error> check_limits(Usage others, std::size_t size);

/// Tracks deadlines, and routes each result to the local caller or to the follower that forwarded
/// the request.
class PendingRequests {
 public:
  static constexpr std::size_t max_count = 65'536;
  static constexpr std::size_t max_bytes = std::size_t{256} << 20;

  /// The follower that forwarded a request, and the request's ID there.
  struct Origin {
    ReplicaId replica = 0;
    RequestId id = 0;
    Term term = {};  ///< the only one in which the request may be appended
  };

  struct Entry {
    Request request = {};
    std::optional<Origin> origin = {};
    std::uint64_t deadline = 0;  ///< a tick
    bool in_flight = false;
    /// The former leader whose response is the only way left to learn the outcome, or 0.
    ReplicaId leader = 0;
    std::uint64_t ticks_since_leader_change = 0;
    /// Why the last attempt failed, or what an addition in flight is waiting for.
    std::string reason = {};
    /// A read that must not be forwarded, because its result is too large for a frame.
    bool local = false;
    /// It waits for the state machine, and not for the network.
    bool queued = false;
  };

  /// IDs start after `last_id`. `out` must outlive this object.
  PendingRequests(RequestId last_id, ReplicaCore::Outputs& out) : out_(out), entries_(last_id) {}

  /// Rejects the request at once if it exceeds a limit.
  RequestId add(Entry entry);
  /// Null if the request has finished.
  Entry* find(RequestId id) { return entries_.find(id); }
  bool empty() const { return entries_.size() == 0; }
  Usage usage() const { return {entries_.size(), bytes_}; }
  /// The requests that are due for an attempt. Each is marked as in flight.
  std::vector<RequestId> take_ready();

  /// Keeps a command out of the log until release_held() returns it.
  void hold(RequestId id);
  bool has_held() const { return !held_.empty(); }
  /// Returns the command that has been held longest, marked as in flight, or 0.
  RequestId release_held();

  /// These two ignore requests that have finished.
  void finish(RequestId id, Result result);
  /// The attempt had no effect. The next one follows after a tick.
  void retry(RequestId id, std::string_view reason);

  /// Fails requests that are past their deadline, or whose `leader` was replaced `grace` ticks ago.
  /// @param behind  whether the state machine has a backlog, which explains a timeout
  void tick(std::uint64_t now, ReplicaId leader, std::uint64_t grace, bool behind = false);
  /// For a replica that has stopped.
  void fail_all(const std::string& reason);

 private:
  void fail(RequestId id, const std::string& reason, bool permanent = false);
  void remove(RequestId id);

  ReplicaCore::Outputs& out_;
  IdTable<Entry> entries_;
  std::size_t bytes_ = 0;
  std::vector<RequestId> ready_;
  std::vector<RequestId> retrying_;
  std::deque<RequestId> held_;
};

}  // namespace raft::net
