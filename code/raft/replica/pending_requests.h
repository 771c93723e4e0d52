#pragma once
/// @file
/// The one record of each request that a replica has accepted and not yet answered.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/coordination/forwarding.h"
#include "raft/replica/errors.h"
#include "raft/replica/id_table.h"
#include "raft/replica/replica_core.h"
#include "raft/replica/replica_message.h"

namespace raft::net {

/// Returns the error for a request that would exceed a limit beside `others`.
std::optional<Error> check_limits(Usage others, const Request& request);

/// The follower that forwarded a request.
struct Origin {
  ReplicaId replica = 0;
  std::uint64_t tag = 0;  ///< the AttemptTag to copy into the response
  Term term = {};         ///< the only one in which the request may be appended
  bool knows_causes = false;
};

/// A request, who waits for it, and where it is.
struct PendingRequest {
  enum class State : std::uint8_t {
    waiting,    ///< for its next attempt
    held,       ///< until there is room for it in the log, or on the way to the leader
    in_flight,  ///< in this replica's node, or at the leader
    readable,   ///< a read that waits only for the state machine's thread
  };

  Request request = {};
  Callback done = {};  ///< empty if it has an origin
  bool blocking = false;
  std::optional<Origin> origin = {};
  std::uint64_t accepted_at = 0;  ///< a tick
  std::uint64_t deadline = 0;     ///< a tick

  State state = State::waiting;
  /// A read that must not be forwarded, because its result is too large for a frame.
  bool local = false;
  /// An earlier attempt may have taken effect, so the request can no longer be rejected.
  bool uncertain = false;
  Cause cause = Cause::no_leader;  ///< of `reason`
  /// Why the last attempt failed, or what an addition in flight is waiting for.
  std::string reason = {};
  std::uint64_t addition = 0;  ///< its key in PendingRequests::additions(), or 0

  // The latest attempt
  coordination::Attempt attempt = {};
  ReplicaId receiver = 0;      ///< 0 before the first attempt
  LogIndex commit_index = {};  ///< when it was sent
  std::size_t bytes = 0;       ///< that it counts for in bytes_in_flight()
  /// The tick since which only a former leader's response can tell the outcome.
  std::optional<std::uint64_t> orphaned_at = {};
};

/// Tracks deadlines, and routes each result to the local caller or to the follower that forwarded
/// the request. No two attempts at a request have the same ID, so a late reply to an earlier one
/// finds nothing.
class PendingRequests {
 public:
  static constexpr std::size_t max_count = 65'536;
  static constexpr std::size_t max_bytes = std::size_t{256} << 20;

  /// IDs start after `last_id`. `out` must outlive this object.
  PendingRequests(RequestId last_id, ReplicaCore::Outputs& out) : out_(out), records_(last_id) {}

  /// Rejects the request at once if it exceeds a limit. Returns its ID.
  RequestId add(Call& call, std::optional<Origin> origin, std::uint64_t now, std::uint64_t timeout);
  /// Null if the request has finished.
  PendingRequest* find(RequestId id) { return records_.find(id); }
  /// Null unless that attempt is still in flight.
  PendingRequest* find_in_flight(RequestId id);
  /// Calls `visit(id, request)` for each. It may finish or retry any of them.
  void for_each(auto visit) { records_.for_each(visit); }
  bool empty() const { return records_.size() == 0; }
  Usage usage() const { return {records_.size() + callbacks_.size(), bytes_}; }

  /// Replaces `ids` with the requests that are due for an attempt.
  void take_ready(std::vector<RequestId>& ids);
  /// Keeps a request waiting until release_held() returns it.
  void hold(RequestId id);
  /// Returns the request that has been held longest, or 0.
  RequestId release_held();
  /// Gives the request an ID above all others, and returns that.
  RequestId renew(RequestId id);
  /// Marks the request as in flight.
  void start_attempt(PendingRequest& request, std::size_t bytes);
  std::size_t bytes_in_flight() const { return bytes_in_flight_; }

  /// These two ignore requests that have finished.
  void finish(RequestId id, Result result);
  /// The attempt had no effect. The next one follows after a tick.
  void retry(RequestId id, std::string_view reason, Cause cause = Cause::no_leader);
  /// The attempt may have taken effect. Only a command with a request ID gets another.
  void lose_attempt(RequestId id, std::string reason, Cause cause = Cause::no_leader);
  /// The request's deadline has passed.
  /// @param behind  whether the state machine has a backlog, which explains a timeout
  void time_out(RequestId id, bool behind);
  /// Does that for all requests that are past their deadline.
  void tick(std::uint64_t now, bool behind);
  /// For a replica that has stopped.
  void fail_all(const std::string& reason);

  /// Keeps the address in this valid call of add_member() for as long as it is pending.
  void note_addition(RequestId id);
  const std::map<std::uint64_t, Request>& additions() const { return additions_; }

  bool has_callbacks() const { return !callbacks_.empty(); }
  /// The size of the results that wait for their callbacks.
  std::size_t callback_bytes() const { return callback_bytes_; }
  /// `callbacks` must be empty.
  void take_callbacks(std::vector<Completion>& callbacks);

 private:
  void fail(RequestId id, std::string reason, Cause cause);
  void complete(Callback& done, bool blocking, Result result);
  void end_attempt(PendingRequest& request);
  void remove(RequestId id);

  ReplicaCore::Outputs& out_;
  IdTable<PendingRequest> records_;
  std::size_t bytes_ = 0;
  std::size_t bytes_in_flight_ = 0;
  std::vector<RequestId> ready_;
  std::vector<RequestId> retrying_;
  std::deque<RequestId> held_;
  std::map<std::uint64_t, Request> additions_;
  std::vector<Completion> callbacks_;
  std::size_t callback_bytes_ = 0;
};

}  // namespace raft::net
