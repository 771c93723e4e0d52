#pragma once
/// @file
/// The path that every request takes: validate, catch up with the leader if necessary,
/// authenticate, and then serve it locally or send it to the leader. A write completes when this
/// member has applied it.

#include <cstddef>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raftd/member/forwarder.h"
#include "raftd/member/leader_check.h"
#include "raftd/member/leader_transfer.h"
#include "raftd/member/lessor.h"
#include "raftd/member/member_changes.h"
#include "raftd/member/peer_admission.h"
#include "raftd/member/pending_requests.h"
#include "raftd/member/quota.h"
#include "raftd/member/read_barrier.h"
#include "raftd/member/token_keeper.h"
#include "raftd/member/watch_dispatcher.h"

namespace raft::member {

/// To add a kind of request, add it to Request and write its serve().
class RequestPath {
 public:
  /// The components that it hands requests to. They must outlive it.
  struct Handlers {
    PendingRequests& pending;
    ReadBarrier& barrier;
    Forwarder& forwarder;
    Lessor& lessor;
    TokenKeeper& tokens;
    Quota& quota;
    WatchDispatcher& watches;
    MemberChanges& member_changes;
    LeaderTransfer& transfer;
    const LeaderCheck& leader_check;
    const PeerAdmission& admission;
  };

  RequestPath(Core& core, const Handlers& handlers);

  RequestId submit(Request request, RequestContext context, Callback callback);
  void applied(ProposalApplied proposal);
  void receive(const LeaderReply& reply);
  /// Continues the requests that were waiting for the store. Call it once per turn.
  void resume();
  void tick();
  /// Fails all pending and future requests.
  void stop();
  /// Whether the member has yet to catch up after a restart or a join. New watches wait for that.
  bool is_replaying() const;

 private:
  using Outcome = std::expected<Result, store::Error>;

  void advance(PendingRequest& request);
  std::optional<store::Error> check_leader(const PendingRequest& request) const;
  void fail_unfounded(const std::string& message);
  bool must_catch_up(const PendingRequest& pending) const;
  void catch_up(PendingRequest& request);
  void fail(PendingRequest& request, store::Error error);
  bool denied(PendingRequest& request, const InspectRequest& privilege);

  void serve(PendingRequest& request, WriteRequest& write);
  void serve(PendingRequest& request, const ReadRequest& read);
  void serve(PendingRequest& request, const AuthRequest& auth);
  void serve(PendingRequest& request, const LoginRequest& login);
  void serve(PendingRequest& request, const KeepAliveRequest& keep_alive);
  void serve(PendingRequest& request, const TimeToLiveRequest& time_to_live);
  void serve(PendingRequest& request, MemberChangeRequest& change);
  void serve(PendingRequest& request, const MoveLeaderRequest& move);
  void serve(PendingRequest& request, CreateWatchRequest& create);
  void serve(PendingRequest& request, const HashRequest& hash);
  void serve(PendingRequest& request, const BackupRequest& backup);
  void serve(PendingRequest& request, const InspectRequest& inspect);

  bool too_large(PendingRequest& request, std::size_t bytes);
  bool response_too_large(const PendingRequest& request, const WriteRequest& write) const;
  void propose(PendingRequest& request, const std::string& command);
  void propose(PendingRequest& request, const security::UsersRequest& change);
  void run_in_background(PendingRequest& request, std::function<Outcome(const store::Store&)> work);
  void build_response(PendingRequest& request, std::shared_ptr<const DeferredResponse> deferred);
  void start_job(const PendingRequest& request, std::function<Outcome()> work);

  Core& core_;
  Handlers to_;
  const bool starts_behind_;  // it has joined, or restarted with entries in its log
  const bool starts_with_stale_users_;
  std::vector<RequestId> parked_;  // until a large delete or the background job has finished
  std::size_t jobs_running_ = 0;
  bool had_backlog_ = false;  // at the last resume()
  bool stopped_ = false;
};

}  // namespace raft::member
