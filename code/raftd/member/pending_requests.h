#pragma once
/// @file
/// The one table of requests that a member has started and not yet answered.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/coordination/forwarding.h"
#include "raft/core/command.h"
#include "raftd/member/core.h"

namespace raft::member {

using coordination::Attempt;

/// A request and its progress.
struct PendingRequest {
  RequestId id = 0;
  Request request = {};
  RequestContext context = {};
  Callback callback = {};
  std::uint64_t arrived_at = 0;  ///< in ticks
  std::uint64_t deadline = 0;    ///< in ticks

  security::Caller caller = {};
  bool caught_up = false;  ///< the member has applied all that was committed before the request
  int auth_retries = 0;
  /// For the response header, if the current revision would be wrong there.
  std::optional<store::Revision> revision = {};
  LeaseStatus lease = {};  ///< the part of a lease query's result that this member knows

  Command command = {};            ///< for a write; set it with PendingRequests::set_command()
  LeaderOperation operation = {};  ///< for any other request that needs the leader
  Attempt attempt = {};

  bool is_proposal() const { return std::holds_alternative<ProposeCommand>(operation); }
};

/// References to a request stay valid until it completes.
class PendingRequests {
 public:
  explicit PendingRequests(Core& core) : core_(core) {}

  PendingRequest& add(Request request, RequestContext context, Callback callback);
  /// Null if the request has completed.
  PendingRequest* find(RequestId id);
  void set_command(PendingRequest& request, Command command);
  /// Removes the request, and queues its response for deliver().
  void complete(PendingRequest& request, std::expected<Result, store::Error> result,
                std::string message = {});
  void fail(PendingRequest& request, store::Error error, std::string message = {}) {
    complete(request, std::unexpected(error), std::move(message));
  }

  /// Calls `visit` with each request, oldest first. It may complete that request, and no other.
  void for_each(auto visit) {
    for (auto next = requests_.begin(); next != requests_.end();) visit((next++)->second);
  }
  /// Fails the requests whose deadline has passed.
  void expire();
  /// Fails the requests that are older than Settings::request_timeout by the clock. Long turns make
  /// the member miss ticks, which would delay expire(). Call it after setting Core::now.
  void expire_by_clock();

  /// Runs the callbacks of the queued responses.
  void deliver();
  bool has_responses() const { return !responses_.empty(); }

  /// All requests before this one have completed.
  RequestId oldest() const { return requests_.empty() ? last_id_ + 1 : requests_.begin()->first; }
  /// The size of all pending commands, in bytes.
  std::size_t command_bytes() const { return command_bytes_; }
  /// The number of pending requests that have a command.
  std::size_t proposals() const { return proposals_; }
  /// How many requests with a command have timed out, or were rejected because of overload.
  std::uint64_t failed_proposals() const { return failed_proposals_; }

 private:
  Core& core_;
  std::map<RequestId, PendingRequest> requests_;
  std::vector<std::pair<Callback, Response>> responses_;
  RequestId last_id_ = 0;
  // Each has a time, and the last request that had arrived by then.
  std::deque<std::pair<std::chrono::milliseconds, RequestId>> arrivals_;
  std::size_t command_bytes_ = 0;
  std::size_t proposals_ = 0;
  std::uint64_t failed_proposals_ = 0;
};

}  // namespace raft::member
